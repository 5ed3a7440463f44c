FROM python:3-slim
RUN pip install --no-cache-dir redis stripe
WORKDIR /app
COPY shop.py .
USER nobody
CMD ["python", "shop.py"]
