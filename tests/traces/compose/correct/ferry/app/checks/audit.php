<?php
// Compares the shop's tables with the bank's records and the customers' diary, until they agree or time is up.
require __DIR__ . '/../shop/bootstrap.php';

const SETTLE_SECONDS = 90;
const PAUSE_SECONDS = 6;
const BANK_TRIES = 10;

function read_bank(string $path): array
{
    for ($try = 1;; $try++) {
        try {
            return iterator_to_array(bank_list($path));
        } catch (BankError $error) {
            if ($try === BANK_TRIES) {
                throw $error;
            }
            usleep(500_000);
        }
    }
}

function read_books(): array
{
    return [
        'crossings' => rows('SELECT * FROM crossings'),
        'bookings' => array_column(rows('SELECT * FROM bookings'), null, 'id'),
        'tickets' => rows('SELECT * FROM tickets'),
        'refunds' => array_column(rows('SELECT * FROM refunds'), null, 'ticket'),
        'events' => array_column(rows('SELECT id FROM events'), 'id'),
        'diary' => array_column(rows('SELECT * FROM diary.notes'), 'bookings', 'email'),
        'bank_intents' => read_bank('/payment_intents'),
        'bank_refunds' => read_bank('/refunds'),
        'bank_events' => read_bank('/events'),
    ];
}

function tickets_of(array $books, string $id): array
{
    return array_filter($books['tickets'], fn ($ticket) => $ticket['booking'] === $id);
}

function valid_tickets_of(array $books, string $id): array
{
    return array_column(array_filter(tickets_of($books, $id), fn ($ticket) => !$ticket['returned']), 'id');
}

function charges(array $books): array
{
    return array_filter($books['bank_intents'], fn ($intent) => $intent['status'] === 'succeeded');
}

function check_charges(array $books): Generator
{
    foreach (charges($books) as $charge) {
        if (!isset($books['bookings'][$charge['metadata']['booking']])) {
            yield "the charge {$charge['id']} has no booking";
        }
    }
    foreach ($books['bookings'] as $booking) {
        ['id' => $id, 'status' => $status] = $booking;
        $own = array_filter(charges($books), fn ($charge) => $charge['metadata']['booking'] === $id);
        $charged = array_sum(array_column($own, 'amount'));
        if ($status === 'paid' && $charged !== $booking['amount']) {
            yield "booking $id costs {$booking['amount']}, but the bank has charged $charged";
        } elseif ($status !== 'paid' && $charged > 0) {
            yield "booking $id is $status, but the bank has charged $charged";
        }
    }
}

function check_tickets(array $books): Generator
{
    foreach ($books['bookings'] as ['id' => $id, 'status' => $status, 'seats' => $seats]) {
        $issued = count(tickets_of($books, $id));
        if ($issued !== ($status === 'paid' ? $seats : 0)) {
            yield "booking $id for $seats seats is $status, but has $issued tickets";
        }
    }
}

function seats_taken(array $books, string $crossing): int
{
    $taken = 0;
    foreach ($books['bookings'] as $booking) {
        if ($booking['crossing'] === $crossing) {
            $taken += is_open($booking) ? $booking['seats'] : count(valid_tickets_of($books, $booking['id']));
        }
    }
    return $taken;
}

function check_seats(array $books): Generator
{
    foreach ($books['crossings'] as ['id' => $id, 'capacity' => $capacity, 'seats_left' => $left]) {
        $taken = seats_taken($books, $id);
        if ($taken > $capacity) {
            yield "the $id crossing is oversold: $taken of $capacity seats are taken";
        } elseif ($taken + $left !== $capacity) {
            yield "the $id crossing offers $left seats, but $taken of $capacity are taken";
        }
    }
}

function check_refunds(array $books): Generator
{
    foreach ($books['tickets'] as ['id' => $id, 'returned' => $returned]) {
        $own = array_filter($books['bank_refunds'], fn ($refund) => $refund['metadata']['return'] === $id);
        $refunded = array_sum(array_column($own, 'amount'));
        $owed = $returned ? $books['refunds'][$id]['amount'] : 0;
        if ($refunded !== $owed) {
            yield "$owed is owed for ticket $id, but the bank has refunded $refunded";
        } elseif ($returned && $books['refunds'][$id]['bank_id'] === null) {
            yield "the refund for ticket $id is still pending in the shop, but the bank has paid it";
        }
    }
}

function check_page(array $books, string $email, array $page): Generator
{
    ['id' => $id, 'status' => $told] = $page;
    $status = $books['bookings'][$id]['status'] ?? 'gone';
    $valid = valid_tickets_of($books, $id);
    if ($status !== $told && ($status === 'gone' || !is_open($page))) {
        yield "$email was told that booking $id is $told, but it is $status";
    }
    if (array_diff($page['tickets'], $valid)) {
        yield "$email was given a ticket of booking $id that is not valid";
    }
    if (in_array($page['returned'] ?? null, $valid, true)) {
        yield "$email has returned a ticket of booking $id, but it is still valid";
    }
}

function check_customers(array $books): Generator
{
    foreach ($books['diary'] as $email => $note) {
        $pages = json_decode($note, true);
        foreach ($pages as $page) {
            yield from check_page($books, $email, $page);
        }
        foreach ($books['bookings'] as $booking) {
            $known = in_array($booking['id'], array_column($pages, 'id'), true);
            if ($booking['email'] === $email && $booking['status'] === 'paid' && !$known) {
                yield "$email has paid for booking {$booking['id']}, which they were never shown";
            }
        }
    }
}

function find_problems(array $books): array
{
    return [
        ...check_seats($books),
        ...check_tickets($books),
        ...check_customers($books),
        ...check_refunds($books),
        ...check_charges($books),
    ];
}

/** Worth waiting for, but no mistake: a hold lasts longer if the clock was set back. */
function is_busy(array $books): bool
{
    $sent = array_column(array_filter($books['bank_events'], is_payment_event(...)), 'id');
    return array_diff($sent, $books['events']) || array_filter($books['bookings'], is_open(...));
}

/** Returns the problems and whether the shop is still busy, or null. */
function inspect(): ?array
{
    try {
        $books = read_books();
        return [find_problems($books), is_busy($books)];
    } catch (BankError | mysqli_sql_exception $error) {
        Database::disconnect();
        echo "the books cannot be read: {$error->getMessage()}\n";
        return null;
    }
}

$problems = ['the books could never be read'];
for ($waited = 0; $waited <= SETTLE_SECONDS; $waited += PAUSE_SECONDS) {
    [$problems, $busy] = inspect() ?? [$problems, true];
    if (!$problems && !$busy) {
        break;
    }
    sleep(PAUSE_SECONDS);
}
echo implode("\n", $problems ?: ['the shop, the bank and the customers agree']), "\n";
exit($problems ? 1 : 0);
