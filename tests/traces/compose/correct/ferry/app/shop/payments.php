<?php
function pay_booking(string $id, string $method): void
{
    $intentId = prepare_intent($id);
    if ($intentId === null) {
        return;
    }
    try {
        $intent = bank_post("/payment_intents/$intentId/confirm", [
            'payment_method' => $method,
            'return_url' => "http://shop:8000/bookings/$id/confirmed",
        ]);
    } catch (BankError $error) {
        handle_payment_error($id, $error);
        return;
    }
    transaction("pay $id", fn () => apply_intent($intent));
}

function handle_payment_error(string $id, BankError $error): void
{
    if ($error->isRefusal()) {
        check_payment($id);
    } elseif (bug('timeout_as_failure')) {
        transaction("give up $id", function () use ($id) {
            $booking = find_booking($id, lock: true);
            if (is_payable($booking)) {
                cancel_booking($booking);
            }
        });
    } else {
        throw $error;
    }
}

/** The intent is stored before it is confirmed, because an intent is never paid twice. Null: nothing is to pay. */
function prepare_intent(string $id): ?string
{
    return transaction("prepare $id", function () use ($id) {
        $booking = find_booking($id, lock: true);
        if (!is_payable($booking)) {
            return null;
        }
        return $booking['intent'] === null || bug('new_intent_on_retry') ? create_intent($booking) : $booking['intent'];
    });
}

function create_intent(array $booking): string
{
    $intent = bank_post('/payment_intents', [
        'amount' => $booking['amount'],
        'currency' => 'eur',
        'description' => "Ferry, {$booking['crossing']} crossing",
        'metadata' => ['booking' => $booking['id']],
    ]);
    execute('UPDATE bookings SET intent = ? WHERE id = ?', [$intent['id'], $booking['id']]);
    return $intent['id'];
}

function withdraw_payment(string $id, string $intent): void
{
    try {
        bank_post("/payment_intents/$intent/cancel");
    } catch (BankError $error) {
        // The bank refuses if the intent is paid, processing or cancelled already.
        if (!$error->isRefusal()) {
            throw $error;
        }
    }
    check_payment($id);
}

function check_payment(string $id): void
{
    transaction("check $id", fn () => refresh_payment($id));
}

/** A success is final. Any other state may be out of date by now. */
function apply_intent(array $intent): void
{
    if ($intent['status'] === 'succeeded') {
        fulfil_booking($intent);
    } else {
        refresh_payment($intent['metadata']['booking']);
    }
}

/** Asks the bank under the booking's lock, so that an older answer cannot overwrite a newer one. */
function refresh_payment(string $id): void
{
    $booking = find_booking($id, lock: true);
    if (!is_open($booking) || $booking['intent'] === null) {
        return;
    }
    $intent = bank_get("/payment_intents/{$booking['intent']}");
    match ($intent['status']) {
        'succeeded' => fulfil_booking($intent),
        'canceled' => cancel_booking($booking),
        'processing' => end_hold($id, 'processing'),
        'requires_action' => keep_on_hold($id, 'held', $intent['next_action']['redirect_to_url']['url']),
        default => keep_on_hold($id, $intent['last_payment_error'] ? 'declined' : 'held'),
    };
}

function fulfil_booking(array $intent): void
{
    $booking = find_booking($intent['metadata']['booking'], lock: !bug('double_fulfilment'));
    if (!is_open($booking)) {
        return;
    }
    end_hold($booking['id'], 'paid');
    execute('UPDATE bookings SET intent = ? WHERE id = ?', [$intent['id'], $booking['id']]);
    for ($seat = 0; $seat < $booking['seats']; $seat++) {
        execute('INSERT INTO tickets (id, booking) VALUES (?, ?)', [new_id(), $booking['id']]);
    }
}
