"""A witness is true if a run shows the effect that one kind of aimed fault promises, and no other.

The promises are those of docs/explanation/aimed-faults.md and docs/reference/fault-plans.md. Times
are seconds after the order was sent, with room for the callee's work of up to 0.4 s.
"""

WITNESSES = {}

# From when to when something happens that a fault has delayed.
AT_ONCE = (0, 0.7)
BRIEFLY = (0.8, 1.5)
AFTER_RIVAL = (1.6, 2.4)
BEFORE_LIMIT = (2.5, 3)
BEYOND_LIMIT = (4.5, 5.5)
LONG = (10.9, 12.5)
LONGEST = (69.9, 75)


class Note:
    def __init__(self, at_s, host, what, detail):
        self.at_s = at_s
        self.host = host
        self.what = what
        self.detail = detail


class Run:
    def __init__(self, notes, limit_s, orders):
        sent_s = next(note.at_s for note in notes if note.what == "sent")
        self.notes = [Note(it.at_s - sent_s, it.host, it.what, it.detail) for it in notes]
        self.limit_s = limit_s
        self.orders = orders

    def all(self, what, host=""):
        return [it for it in self.notes if it.what == what and it.host.startswith(host)]

    def details(self, what, host=""):
        return [it.detail for it in self.all(what, host)]

    def once(self, what, period):
        notes = self.all(what)
        return len(notes) == 1 and within(notes[0].at_s, period)

    def got(self, result, period):
        return self.details("result") == [result] and self.once("result", period)

    def answered(self, period):
        return self.got("200 json", period)

    def gave_up(self):
        return self.got("timeout", (self.limit_s - 0.1, self.limit_s + 0.1))

    def passed(self, other_call):
        return self.details(other_call) == ["200 json"]

    def stood_still(self, host, period):
        return any(within(float(it), period) for it in self.details("stood_still", host))

    def machines_went_on(self):
        return not self.all("stood_still") and not self.all("restarted")

    def only_this_call_suffered(self):
        return self.machines_went_on() and self.passed("rival") and self.passed("retry")


def within(seconds, period):
    return period[0] <= seconds < period[1]


def witness(function):
    WITNESSES[function.__name__] = function
    return function


# Losses and errors.


@witness
def done_although_reset(run):
    return run.got("reset", AT_ONCE) and run.once("done", AT_ONCE) and run.only_this_call_suffered()


@witness
def reset_and_never_done(run):
    return run.got("reset", AT_ONCE) and not run.all("done") and run.only_this_call_suffered()


@witness
def done_before_a_500(run):
    return run.got("500 json", AT_ONCE) and run.once("done", AT_ONCE)


@witness
def never_done_after_a_500(run):
    return run.got("500 json", AT_ONCE) and not run.all("done")


@witness
def done_long_after_a_500(run):
    return run.got("500 json", AT_ONCE) and run.once("done", LONG)


@witness
def done_before_a_502_without_json(run):
    return run.got("502 text", AT_ONCE) and run.once("done", AT_ONCE)


@witness
def never_done_after_a_429(run):
    return run.got("429 json", AT_ONCE) and not run.all("done")


# Repeats.


def done_twice(run):
    return run.answered(AT_ONCE) and len(run.all("done")) == 2


def copy_began(run, at_same_replica, period):
    if not done_twice(run) or not run.all("begun"):
        return False
    first, copy = run.all("begun")
    return (
        copy.detail == first.detail
        and (copy.host == first.host) == at_same_replica
        and within(copy.at_s - first.at_s, period)
    )


@witness
def copy_beside_the_first(run):
    return copy_began(run, True, (0, 0.1))


@witness
def copy_at_the_other_replica(run):
    return copy_began(run, False, (0, 0.1))


@witness
def copy_at_the_other_replica_halfway(run):
    return copy_began(run, False, (0.15, 0.3))


@witness
def copy_after_the_first_is_done(run):
    return copy_began(run, True, (0.4, 0.6))


@witness
def two_payments_for_one_request(run):
    """The bank does not show when it has begun a request, so all repeats look alike."""
    return done_twice(run) and not run.all("begun")


# Holds.


def stale_answer(run, period):
    return run.once("done", AT_ONCE) and run.answered(period) and run.only_this_call_suffered()


def late_request(run, period):
    return run.once("done", period) and run.answered(period) and run.only_this_call_suffered()


def done_after_its_caller_closed(run, period):
    return run.gave_up() and run.once("done", period) and run.only_this_call_suffered()


@witness
def answer_briefly_stale(run):
    return stale_answer(run, BRIEFLY)


@witness
def answer_overtaken_by_a_rival(run):
    return stale_answer(run, AFTER_RIVAL)


@witness
def answer_stale_up_to_the_limit(run):
    return stale_answer(run, BEFORE_LIMIT)


@witness
def answer_long_stale(run):
    return stale_answer(run, LONG) and run.limit_s > LONG[1]


@witness
def answer_stale_for_70_s(run):
    return stale_answer(run, LONGEST)


@witness
def done_although_timed_out(run):
    return done_after_its_caller_closed(run, AT_ONCE)


@witness
def request_briefly_late(run):
    return late_request(run, BRIEFLY)


@witness
def request_overtaken_by_a_rival(run):
    return late_request(run, AFTER_RIVAL)


@witness
def done_just_after_its_retry(run):
    return done_after_its_caller_closed(run, BEYOND_LIMIT)


@witness
def done_long_after_its_caller_closed(run):
    return done_after_its_caller_closed(run, LONG)


@witness
def done_70_s_after_it_was_sent(run):
    return done_after_its_caller_closed(run, LONGEST)


@witness
def second_seller_between_check_and_write(run):
    return run.details("sold") == ["second", "first"]


# The link.


def link_failed(run):
    return run.gave_up() and run.details("retry") == ["unreachable"] and run.machines_went_on()


@witness
def link_drops_all(run):
    return link_failed(run) and not run.all("datagram") and run.passed("later")


@witness
def link_drops_all_for_70_s(run):
    return link_failed(run) and not run.passed("later") and run.passed("last")


@witness
def link_delays_all(run):
    return link_failed(run) and run.once("datagram", LONG) and run.once("done", LONG)


# Machines. The details of `restarted` are the unsynced files that are left.


def caller_missed_the_answer(run):
    return run.once("done", AT_ONCE) and not run.all("result")


@witness
def caller_forgot_the_call_but_kept_its_file(run):
    return caller_missed_the_answer(run) and run.details("restarted", "caller") == ["draft"]


@witness
def caller_forgot_the_call_and_lost_its_file(run):
    return caller_missed_the_answer(run) and run.details("restarted", "caller") == [""]


def callee_restarted_with(run, files):
    return run.details("restarted") == run.details("restarted", "callee-1") == [files]


@witness
def callee_never_began_but_kept_its_file(run):
    return not run.all("begun") and callee_restarted_with(run, "draft")


@witness
def callee_never_began_and_lost_its_file(run):
    return not run.all("begun") and callee_restarted_with(run, "")


@witness
def callee_restarted_with_the_order(run):
    return run.once("done", AT_ONCE) and callee_restarted_with(run, "draft order")


@witness
def callee_lost_the_order_that_it_confirmed(run):
    return run.answered(AT_ONCE) and callee_restarted_with(run, "")


def caller_stood_still(run, period):
    return (
        run.once("done", AT_ONCE)
        and run.once("result", period)
        and run.stood_still("caller", period)
    )


def callee_stood_still(run, period):
    return run.gave_up() and run.once("begun", period) and run.stood_still("callee-1", period)


@witness
def whole_caller_stopped_before_it_read(run):
    return caller_stood_still(run, LONG)


@witness
def whole_caller_stopped_for_70_s(run):
    return caller_stood_still(run, LONGEST)


@witness
def only_the_reading_thread_stopped(run):
    """The read outlasts its time limit, which no delay of the network can bring about."""
    return stale_answer(run, LONG) and run.limit_s < LONG[0] and run.once("retry", (3, 4))


@witness
def callee_stopped_before_it_began(run):
    return callee_stood_still(run, LONG)


@witness
def callee_stopped_for_70_s(run):
    return callee_stood_still(run, LONGEST)


def served_after_clock_step(run, step_s):
    return [round(float(it)) for it in run.details("clock_step")] == [step_s]


@witness
def served_30_s_in_the_past(run):
    return served_after_clock_step(run, -30)


@witness
def served_30_s_in_the_future(run):
    return served_after_clock_step(run, 30)


# Events of the bank, which sends one for each order.


def arrivals_of_events(run):
    """For each event, the times at which it came. Empty unless all have come."""
    arrivals = {}
    for note in run.all("event"):
        arrivals.setdefault(note.detail, []).append(note.at_s)
    return list(arrivals.values()) if len(arrivals) == run.orders else []


@witness
def each_event_came_twice(run):
    arrivals = arrivals_of_events(run)
    return arrivals and all(len(times) == 2 and times[1] < LONG[0] for times in arrivals)


@witness
def one_event_came_after_the_others(run):
    arrivals = arrivals_of_events(run)
    late = [times for times in arrivals if times[0] >= LONG[0]]
    return len(arrivals) > 1 and len(late) == 1


@witness
def each_event_came_late(run):
    arrivals = arrivals_of_events(run)
    return arrivals and all(times[0] >= LONG[0] for times in arrivals)
