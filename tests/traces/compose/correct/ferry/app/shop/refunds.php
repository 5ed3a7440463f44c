<?php
const RETURN_FEE = 300;

function return_ticket(string $bookingId, string $ticketId): void
{
    if (transaction("return $ticketId", fn () => take_ticket_back($bookingId, $ticketId))) {
        try_or_log("refund of $ticketId", fn () => send_refund($ticketId));
    }
}

/** False if the ticket was returned before. */
function take_ticket_back(string $bookingId, string $ticketId): bool
{
    $booking = find_booking($bookingId, lock: true);
    $ticket = row('SELECT * FROM tickets WHERE id = ? AND booking = ?', [$ticketId, $bookingId])
        ?? throw new Rejected('no such ticket', 404);
    if ($ticket['returned']) {
        return false;
    }
    execute('UPDATE tickets SET returned = TRUE WHERE id = ?', [$ticketId]);
    execute(
        'INSERT INTO refunds (ticket, intent, amount) VALUES (?, ?, ?)',
        [$ticketId, $booking['intent'], intdiv($booking['amount'], $booking['seats']) - RETURN_FEE],
    );
    release_seats($booking['crossing'], 1);
    return true;
}

/** A young refund is left to its request. One from the future is not, because the clock may have been set back. */
function unfinished_refunds(): array
{
    $sql = 'SELECT ticket FROM refunds
            WHERE bank_id IS NULL AND created_at NOT BETWEEN NOW() - INTERVAL 5 SECOND AND NOW()';
    return array_column(rows($sql), 'ticket');
}

function send_refund(string $ticket): void
{
    $refund = transaction("refund $ticket", fn () => row('SELECT * FROM refunds WHERE ticket = ?', [$ticket]));
    if ($refund === null || $refund['bank_id'] !== null) {
        return;
    }
    $made = bug('refund_new_key')
        ? create_refund($refund, new_id())
        : find_refund($refund) ?? create_refund($refund, "refund-$ticket-{$refund['attempt']}");
    execute('UPDATE refunds SET bank_id = ? WHERE ticket = ?', [$made['id'], $ticket]);
}

function find_refund(array $refund): ?array
{
    foreach (bank_list('/refunds', ['payment_intent' => $refund['intent']]) as $made) {
        if (($made['metadata']['return'] ?? null) === $refund['ticket']) {
            return $made;
        }
    }
    return null;
}

function create_refund(array $refund, string $key): array
{
    try {
        return bank_post('/refunds', [
            'payment_intent' => $refund['intent'],
            'amount' => $refund['amount'],
            'metadata' => ['return' => $refund['ticket']],
        ], $key);
    } catch (BankError $error) {
        // This key will repeat its error for ever. Its request has ended, so the next try finds what it has made.
        if ($error->replayed) {
            execute(
                'UPDATE refunds SET attempt = attempt + 1 WHERE ticket = ? AND attempt = ?',
                [$refund['ticket'], $refund['attempt']],
            );
        }
        throw $error;
    }
}
