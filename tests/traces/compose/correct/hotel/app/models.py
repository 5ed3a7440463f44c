"""The tables. Locks are taken in this order: booking, nights, invoice counter."""

from sqlalchemy import BigInteger, Column, Integer, String, create_engine
from sqlalchemy.orm import declarative_base, sessionmaker

ROOMS = {"single": 2, "double": 3, "suite": 1}
DAYS = range(1, 6)

engine = create_engine(
    "mysql+pymysql://hotel:word@db/hotel",
    isolation_level="READ COMMITTED",
    pool_size=4,
    max_overflow=8,
    pool_timeout=5,
    pool_pre_ping=True,
    connect_args={"connect_timeout": 3, "read_timeout": 8, "write_timeout": 8},
)
Session = sessionmaker(engine, expire_on_commit=False)
Base = declarative_base()


class Night(Base):
    __tablename__ = "nights"
    room = Column(String(10), primary_key=True)
    day = Column(Integer, primary_key=True, autoincrement=False)
    booked = Column(Integer, nullable=False)
    price = Column(Integer, nullable=False)


class Booking(Base):
    __tablename__ = "bookings"
    id = Column(Integer, primary_key=True)
    reference = Column(String(40), nullable=False, unique=True)
    guest = Column(String(40), nullable=False)
    room = Column(String(10), nullable=False)
    arrival = Column(Integer, nullable=False)
    departure = Column(Integer, nullable=False)
    total = Column(Integer, nullable=False)
    status = Column(String(12), nullable=False)  # held, confirmed, expired, cancelled
    shuttle = Column(String(12), nullable=False)  # none, wanted, reserved, unavailable
    held_until = Column(BigInteger, nullable=False)


class Line(Base):
    """One night of a booking, at the price of the moment of booking."""

    __tablename__ = "booking_lines"
    booking_id = Column(Integer, primary_key=True, autoincrement=False)
    day = Column(Integer, primary_key=True, autoincrement=False)
    price = Column(Integer, nullable=False)


class Payment(Base):
    __tablename__ = "payments"
    token = Column(String(60), primary_key=True)
    booking_id = Column(Integer, nullable=False, index=True)
    purpose = Column(String(10), nullable=False)  # stay, extra
    purchase = Column(String(60), nullable=False)
    amount = Column(Integer, nullable=False)
    method = Column(String(60), nullable=False)
    intent = Column(String(60))
    # open, processing, failed, succeeded, refund_due, refunded
    status = Column(String(12), nullable=False)


class Extra(Base):
    """Something that is put on the room, and later charged to the card of the stay."""

    __tablename__ = "extras"
    token = Column(String(40), primary_key=True)
    booking_id = Column(Integer, nullable=False)
    item = Column(String(20), nullable=False)
    amount = Column(Integer, nullable=False)
    payment = Column(String(60))


class Invoice(Base):
    __tablename__ = "invoices"
    booking_id = Column(Integer, primary_key=True, autoincrement=False)
    number = Column(Integer, nullable=False)
    amount = Column(Integer, nullable=False)


class Counter(Base):
    __tablename__ = "counters"
    name = Column(String(20), primary_key=True)
    value = Column(Integer, nullable=False)


class Event(Base):
    __tablename__ = "bank_events"
    id = Column(String(60), primary_key=True)
    type = Column(String(60), nullable=False)


class Job(Base):
    __tablename__ = "jobs"
    id = Column(Integer, primary_key=True)
    kind = Column(String(20), nullable=False)
    subject = Column(String(80), nullable=False)
    run_at = Column(BigInteger, nullable=False)
