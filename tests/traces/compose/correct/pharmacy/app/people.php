<?php
// Customers and staff, one process each. They repeat a request until it has an answer, and note what they were told.
require 'base.php';

function note($kind, $fields) {
    file_put_contents("/told/$GLOBALS[me].jsonl", json_encode(['kind' => $kind, 'who' => $GLOBALS['me']] + $fields) . "\n", FILE_APPEND);
}

function ask($method, $path, $body = null, $headers = []) {
    $who = str_starts_with($path, '/staff') ? 'staff' : $GLOBALS['me'];
    for ($until = time() + 180, $pause = 1; time() < $until; sleep($pause), $pause = min(5, $pause + 1)) {
        try {
            return http($method, "http://proxy:8000$path", $body, ["Authorization: Bearer $who", ...$headers], 12)[1];
        } catch (RuntimeException) {
        }
    }
    note('gave_up', ['request' => "$method $path"]);
    exit(0);
}

function submit($kind, $path, $body) {
    static $count = 0;
    $answer = ask('POST', $path, $body, ["Idempotency-Key: $GLOBALS[me]-" . ++$count]);
    if (!isset($answer['error'])) note($kind, $body + $answer);
}

// Returns the order if it was accepted. A person whose order has expired fills a new cart.
function buy($contents, $card = 'pm_card_visa') {
    static $count = 0;
    for ($try = 0; $try < 3; $try++) {
        $cart = "$GLOBALS[me]-" . ++$count;
        foreach ($contents as $sku => $packs) {
            ask('GET', "/availability?sku=$sku");
            ask('PUT', "/carts/$cart/lines", ['sku' => $sku, 'packs' => $packs]);
        }
        $order = ask('POST', "/carts/$cart/checkout", ['card' => $card]);
        note('checkout', ['cart' => $cart, 'contents' => $contents] + $order);
        if (($order['status'] ?? '') != 'expired') break;
    }
    return in_array($order['status'] ?? 'refused', ['refused', 'pending', 'declined', 'expired', 'failed']) ? null : $order['id'];
}

function await($id, ...$statuses) {
    for ($try = 0; $id && $try < 40; $try++, sleep(1)) {
        if (in_array(ask('GET', "/orders/$id")['status'] ?? '', $statuses)) return true;
    }
    return false;
}

function change($id, $path, $body = []) {
    $order = $id ? ask('POST', sprintf($path, $id), $body) : [];
    if (in_array($order['status'] ?? '', ['cancelled', 'rejected'])) note('ended', $order);
    return $id;
}

function review($id, $safe) { return change($id, '/staff/orders/%d/review', ['safe' => $safe]); }
function cancel($id) { change($id, '/orders/%d/cancel'); }
function prescribe($sku, $packs) { submit('prescription', '/prescriptions', ['sku' => $sku, 'packs' => $packs]); }
function grant($amount) { submit('credit', '/staff/credits', ['customer' => $GLOBALS['me'], 'amount' => $amount]); }

$stories = [
    'ada' => function () {
        prescribe('insulin', 3);
        await(review(buy(['insulin' => 2, 'plasters' => 1]), true), 'shipped');
        buy(['insulin' => 2]);
    },
    'ben' => function () {
        $id = buy(['aspirin' => 2, 'plasters' => 2]);
        if (await($id, 'shipped')) submit('return', "/orders/$id/returns", ['order' => $id, 'sku' => 'plasters']);
    },
    'cleo' => function () {
        grant(500);
        buy(['aspirin' => 3], 'pm_card_chargeDeclined');
        buy(['aspirin' => 3, 'thermometer' => 1]);
        ask('GET', '/account');
    },
    'dara' => function () {
        $id = buy(['aspirin' => 1]);
        if (await($id, 'paid', 'dispatching', 'shipped')) cancel($id);
        buy(['thermometer' => 1]);
    },
    'emil' => function () {
        prescribe('statin', 2);
        grant(300);
        review(buy(['aspirin' => 1, 'statin' => 2]), false);
        cancel(buy(['statin' => 2]));
        review(buy(['statin' => 1]), true);
    },
    'finn' => function () {
        buy(['plasters' => 3], 'pm_card_authenticationRequired');
        $id = buy(['plasters' => 1]);
        sleep(7);
        cancel($id);
    },
    'gwen' => function () {
        submit('write_off', '/staff/write-offs', ['sku' => 'aspirin', 'packs' => 2]);
        submit('purchase', '/staff/purchases', ['sku' => 'insulin', 'packs' => 4]);
        sleep(3);
        submit('purchase', '/staff/purchases', ['sku' => 'thermometer', 'packs' => 2]);
    },
];
foreach (array_keys($stories) as $turn => $me) {
    if (pcntl_fork()) continue;
    usleep($turn * 400000 + random_int(0, 200000));
    ask('GET', '/products');
    ask('PUT', '/account', []);
    $stories[$me]();
    exit(0);
}
while (pcntl_wait($status) > 0) if ($status) exit(1);
