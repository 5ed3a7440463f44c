<?php
require __DIR__ . '/bootstrap.php';

const ROUND_SECONDS = 3;
const ROUNDS_PER_CATCH_UP = 4;

function expire_holds(): void
{
    foreach (overdue_bookings() as $id) {
        try_or_log("expiry of $id", fn () => expire_booking($id));
    }
}

function finish_refunds(): void
{
    foreach (unfinished_refunds() as $ticket) {
        try_or_log("refund of $ticket", fn () => send_refund($ticket));
    }
}

$lastEvent = null;
for ($round = 1;; $round++) {
    sleep(ROUND_SECONDS);
    try_or_log('holds', expire_holds(...));
    if (!bug('refund_stuck')) {
        try_or_log('refunds', finish_refunds(...));
    }
    if ($round % ROUNDS_PER_CATCH_UP === 0) {
        try_or_log('events', function () use (&$lastEvent) {
            $lastEvent = catch_up_on_events($lastEvent);
        });
    }
}
