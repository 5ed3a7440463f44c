"""Creates the tables and the calendar."""

from models import DAYS, ROOMS, Base, Counter, Night, Session, engine
from wire import partner

Base.metadata.create_all(engine)
with Session.begin() as db:
    if not db.get(Counter, "invoice"):
        _, rates = partner("GET", "/rates")
        db.add(Counter(name="invoice", value=0))
        for room in ROOMS:
            db.add_all(Night(room=room, day=day, booked=0, price=rates[room]) for day in DAYS)
