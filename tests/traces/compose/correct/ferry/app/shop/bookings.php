<?php
const HOLD_SECONDS = 15;

function find_booking(string $id, bool $lock = false): array
{
    return row('SELECT * FROM bookings WHERE id = ?' . ($lock ? ' FOR UPDATE' : ''), [$id])
        ?? throw new Rejected('no such booking', 404);
}

function is_payable(array $booking): bool
{
    return in_array($booking['status'], ['held', 'declined'], true);
}

function is_open(array $booking): bool
{
    return is_payable($booking) || $booking['status'] === 'processing';
}

function show_booking(string $id): array
{
    return transaction("show $id", function () use ($id) {
        $booking = find_booking($id, lock: true);
        return [
            'id' => $id,
            'status' => $booking['status'],
            'action_url' => $booking['action_url'],
            'tickets' => array_column(rows('SELECT id FROM tickets WHERE booking = ? AND NOT returned', [$id]), 'id'),
        ];
    });
}

/** Returns the booking's id. */
function place_booking(string $token, string $email, string $crossingId, int $seats): string
{
    if (bug('duplicate_booking')) {
        $token = new_id();
    }
    return transaction("book $token", function () use ($token, $email, $crossingId, $seats) {
        $crossing = row('SELECT * FROM crossings WHERE id = ?' . (bug('oversell') ? '' : ' FOR UPDATE'), [$crossingId])
            ?? throw new Rejected('no such crossing', 404);
        return row('SELECT id FROM bookings WHERE form_token = ?', [$token])['id']
            ?? create_booking($token, $email, $crossing, $seats);
    });
}

/** A refusal is stored too, or a late copy of the form could buy seats for somebody who has gone elsewhere. */
function create_booking(string $token, string $email, array $crossing, int $seats): string
{
    $id = new_id();
    $left = $crossing['seats_left'] - $seats;
    execute(
        "INSERT INTO bookings (id, form_token, email, crossing, seats, amount, status)
         VALUES (?, ?, ?, ?, ?, ?, 'sold_out')",
        [$id, $token, $email, $crossing['id'], $seats, $seats * $crossing['fare']],
    );
    if ($left >= 0) {
        execute('UPDATE crossings SET seats_left = ? WHERE id = ?', [$left, $crossing['id']]);
        keep_on_hold($id, 'held');
    }
    return $id;
}

function keep_on_hold(string $id, string $status, ?string $actionUrl = null): void
{
    execute(
        'UPDATE bookings SET status = ?, action_url = ?, hold_until = IFNULL(hold_until, NOW() + INTERVAL ? SECOND)
         WHERE id = ?',
        [$status, $actionUrl, HOLD_SECONDS, $id],
    );
}

function end_hold(string $id, string $status): void
{
    execute('UPDATE bookings SET status = ?, action_url = NULL, hold_until = NULL WHERE id = ?', [$status, $id]);
}

function release_seats(string $crossing, int $seats): void
{
    execute('UPDATE crossings SET seats_left = seats_left + ? WHERE id = ?', [$seats, $crossing]);
}

function cancel_booking(array $booking): void
{
    end_hold($booking['id'], 'cancelled');
    release_seats($booking['crossing'], $booking['seats']);
}

function overdue_bookings(): array
{
    return array_column(rows('SELECT id FROM bookings WHERE hold_until < NOW()'), 'id');
}

function expire_booking(string $id): void
{
    $intent = transaction("expire $id", function () use ($id) {
        $booking = find_booking($id, lock: true);
        if (!is_payable($booking)) {
            return null;
        }
        if ($booking['intent'] === null || bug('expire_unchecked')) {
            cancel_booking($booking);
            return null;
        }
        return $booking['intent'];
    });
    if ($intent !== null) {
        withdraw_payment($id, $intent);
    }
}
