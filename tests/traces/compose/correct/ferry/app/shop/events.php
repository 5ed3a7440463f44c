<?php
const WEBHOOK_SECRET = 'whsec_test';
const SIGNATURE_SECONDS = 300;
const PAYMENT_EVENTS = [
    'payment_intent.succeeded',
    'payment_intent.processing',
    'payment_intent.payment_failed',
    'payment_intent.canceled',
];

function receive_webhook(string $body, string $signature): void
{
    if (!is_signed($body, $signature)) {
        throw new Rejected('wrong signature', 400);
    }
    process_event(json_decode($body, true));
}

function is_signed(string $body, string $signature): bool
{
    parse_str(strtr($signature, ',', '&'), $parts);
    $time = (int) ($parts['t'] ?? 0);
    return abs(time() - $time) <= SIGNATURE_SECONDS
        && hash_equals(hash_hmac('sha256', "$time.$body", WEBHOOK_SECRET), $parts['v1'] ?? '');
}

function is_payment_event(array $event): bool
{
    return in_array($event['type'], PAYMENT_EVENTS, true);
}

function process_event(array $event): void
{
    if (!is_payment_event($event)) {
        return;
    }
    if (bug('event_marked_early')) {
        if (record_event($event)) {
            transaction("event {$event['id']}", fn () => handle_event($event));
        }
        return;
    }
    transaction("event {$event['id']}", function () use ($event) {
        if (record_event($event)) {
            handle_event($event);
        }
    });
}

/** False if the event is known. */
function record_event(array $event): bool
{
    return row('INSERT IGNORE INTO events (id) VALUES (?) RETURNING id', [$event['id']]) !== null;
}

function handle_event(array $event): void
{
    $intent = $event['data']['object'];
    if (bug('late_failure') && $event['type'] === 'payment_intent.payment_failed') {
        execute("UPDATE bookings SET status = 'declined' WHERE id = ?", [$intent['metadata']['booking']]);
        return;
    }
    apply_intent($intent);
}

/** After an outage the bank may take hours to deliver again. Returns the id from which to go on the next time. */
function catch_up_on_events(?string $last): ?string
{
    $missed = [];
    foreach (bank_list('/events') as $event) {
        if ($event['id'] === $last) {
            break;
        }
        $missed[] = $event;
    }
    foreach (array_reverse($missed) as $event) {
        process_event($event);
    }
    return $missed[0]['id'] ?? $last;
}
