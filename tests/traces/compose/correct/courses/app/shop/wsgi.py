"""What gunicorn serves."""

from django.core.wsgi import get_wsgi_application
from django.urls import resolve

application = get_wsgi_application()
resolve("/health")  # Imports the views before the first request.
