"""A guest house books rooms for date ranges, paid at the desk. Every POST ends in a redirect.

Bug: the room is not locked while overlapping stays are searched, so two guests get it for the
same night.
"""
import datetime
import random

FIXED = False  # shop.py sets it
failed = 303, "/search?notice=try-again"
STORES = ["mariadb"]
SCHEMA = """CREATE TABLE tbl_room (room_no int PRIMARY KEY, category varchar(20) NOT NULL,
  nightly_rate decimal(8,2) NOT NULL);
INSERT INTO tbl_room VALUES (101, 'double', 89.00), (102, 'double', 89.00), (301,
  'suite', 210.00);
CREATE TABLE tbl_reservation (res_id int AUTO_INCREMENT PRIMARY KEY,
  form_token varchar(100) NOT NULL UNIQUE, guest_name varchar(80) NOT NULL,
  room_no int NOT NULL, arrival date NOT NULL, departure date NOT NULL,
  amount_due decimal(8,2) NOT NULL, res_status char(3) NOT NULL DEFAULT 'CNF',
  last_modified timestamp NOT NULL DEFAULT current_timestamp ON UPDATE current_timestamp,
  KEY (room_no, arrival));
CREATE TABLE tbl_activity (act_id int AUTO_INCREMENT PRIMARY KEY,
  guest_name varchar(80), description varchar(200), logged_on datetime DEFAULT now());
"""
SCRIPT = '''post reserve "token=$me-suite&category=suite&arrival=2031-05-02&departure=2031-05-05"
post reserve "token=$me-double&category=double&arrival=2031-06-10&departure=2031-06-12"
post cancel "token=$me-double"'''


def note(sql, guest, text):
    sql("INSERT INTO tbl_activity (guest_name, description) VALUES (%s, %s)", guest, text)


def reserve(sql, buyer, token, category, arrival, departure):
    nights = (datetime.date.fromisoformat(departure) - datetime.date.fromisoformat(arrival)).days
    if nights < 1:
        return 303, "/search?notice=bad-dates"
    note(sql, buyer, f"Asked for a {category} from {arrival}")
    sql("BEGIN")
    rooms = sql.rows(
        "SELECT room_no, nightly_rate FROM tbl_room WHERE category = %s ORDER BY room_no"
        + (" FOR UPDATE" if FIXED else ""),
        category,
    )
    number = sql("SELECT res_id FROM tbl_reservation WHERE form_token = %s", token)
    if not number:
        taken = {
            room
            for room, in sql.rows(
                (
                    "SELECT room_no FROM tbl_reservation WHERE res_status = 'CNF' AND arrival < %s"
                    " AND departure > %s"
                ),
                departure,
                arrival,
            )
        }
        vacant = [room for room in rooms if room[0] not in taken]
        if not vacant:
            sql("ROLLBACK")
            return 303, "/search?notice=no-vacancy"
        room, rate = random.choice(vacant)
        sql(
            (
                "INSERT INTO tbl_reservation (form_token, guest_name, room_no, arrival, departure,"
                " amount_due) VALUES (%s, %s, %s, %s, %s, %s)"
            ),
            token,
            buyer,
            room,
            arrival,
            departure,
            rate * nights,
        )
        number = sql("SELECT LAST_INSERT_ID()")
        note(sql, buyer, f"Reservation {number} confirmed, room {room}")
    sql("COMMIT")
    return 303, f"/reservation?number={number}"


def cancel(sql, buyer, token):
    if sql(
        (
            "UPDATE tbl_reservation SET res_status = 'CXL', amount_due = 0 WHERE form_token = %s"
            " AND guest_name = %s AND res_status = 'CNF'"
        ),
        token,
        buyer,
    ):
        note(sql, buyer, "Cancelled online")
        return 303, "/search?notice=cancelled"
    return 303, "/search?notice=nothing-to-cancel"


def reservation(sql, number, **_):
    return 200, {
        "reservation": int(number),
        "room": sql("SELECT room_no FROM tbl_reservation WHERE res_id = %s", number),
    }


def search(sql, notice="", **_):
    return 200, {"notice": notice}
