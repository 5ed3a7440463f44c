"""An evening school with few places per course, a waiting list, and a job that promotes from it.

Bug: a withdrawal that is repeated gives the place back a second time.
"""
import json

FIXED = False  # shop.py sets it
PERIOD = 4
STORES = ["sqlite"]
SCHEMA = """CREATE TABLE school_course (id integer PRIMARY KEY AUTOINCREMENT,
  slug varchar(50) NOT NULL UNIQUE, capacity integer NOT NULL,
  places_left integer NOT NULL);
INSERT INTO school_course (slug, capacity, places_left) VALUES ('pottery', 1, 1),
  ('spanish-a1', 3, 3);
CREATE TABLE school_enrolment (id integer PRIMARY KEY AUTOINCREMENT,
  reference varchar(100) NOT NULL UNIQUE, student varchar(80) NOT NULL,
  course_id integer NOT NULL REFERENCES school_course (id), status varchar(12) NOT NULL,
  modified datetime NOT NULL DEFAULT CURRENT_TIMESTAMP);
CREATE TABLE auditlog_logentry (id integer PRIMARY KEY AUTOINCREMENT, actor varchar(80),
  object_id integer, changes text, logged datetime NOT NULL DEFAULT CURRENT_TIMESTAMP);
"""
SCRIPT = '''post enrol "reference=$me-pottery&course=pottery"
post enrol "reference=$me-spanish&course=spanish-a1"
post withdraw "reference=$me-spanish"'''


def audit(sql, actor, enrolment, before, after):
    sql(
        "INSERT INTO auditlog_logentry (actor, object_id, changes) VALUES (%s, %s, %s)",
        actor,
        enrolment,
        json.dumps({"status": [before, after]}),
    )


def take_place(sql, course_id):
    return sql(
        "UPDATE school_course SET places_left = places_left - 1 WHERE id = %s AND places_left > 0",
        course_id,
    )


def enrol(sql, buyer, reference, course):
    course_id = sql("SELECT id FROM school_course WHERE slug = %s", course)
    if not course_id:
        return 404, {"detail": "Not found."}
    sql("BEGIN IMMEDIATE")
    known = sql.rows("SELECT id, status FROM school_enrolment WHERE reference = %s", reference)
    if known:
        number, status = known[0]
    else:
        status = "enrolled" if take_place(sql, course_id) else "waitlisted"
        sql(
            (
                "INSERT INTO school_enrolment (reference, student, course_id, status) VALUES (%s,"
                " %s, %s, %s)"
            ),
            reference,
            buyer,
            course_id,
            status,
        )
        number = sql("SELECT last_insert_rowid()")
        audit(sql, buyer, number, None, status)
    sql("COMMIT")
    return (200 if known else 201), {"id": number, "status": status}


def withdraw(sql, buyer, reference):
    sql("BEGIN IMMEDIATE")
    known = sql.rows(
        "SELECT id, course_id, status FROM school_enrolment WHERE reference = %s AND student = %s",
        reference,
        buyer,
    )
    if not known:
        sql("ROLLBACK")
        return 404, {"detail": "Not found."}
    number, course_id, status = known[0]
    had_place = (status == "enrolled") if FIXED else (status != "waitlisted")
    if had_place:
        sql("UPDATE school_course SET places_left = places_left + 1 WHERE id = %s", course_id)
    sql(
        (
            "UPDATE school_enrolment SET status = 'withdrawn', modified = CURRENT_TIMESTAMP WHERE"
            " id = %s"
        ),
        number,
    )
    audit(sql, buyer, number, status, "withdrawn")
    sql("COMMIT")
    return 200, {"id": number, "status": "withdrawn"}


def job(sql):
    for number, course_id in sql.rows(
        "SELECT e.id, e.course_id FROM school_enrolment e JOIN school_course c ON c.id ="
        " e.course_id WHERE e.status = 'waitlisted' AND c.places_left > 0 ORDER BY e.id"
    ):
        sql("BEGIN IMMEDIATE")
        if sql(
            "SELECT status FROM school_enrolment WHERE id = %s", number
        ) == "waitlisted" and take_place(sql, course_id):
            sql(
                (
                    "UPDATE school_enrolment SET status = 'enrolled', modified = CURRENT_TIMESTAMP"
                    " WHERE id = %s"
                ),
                number,
            )
            audit(sql, "system", number, "waitlisted", "enrolled")
        sql("COMMIT")
