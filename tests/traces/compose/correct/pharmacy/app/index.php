<?php
// The routes. 409 and 503 ask for a retry, and 422 is a final refusal.
require 'orders.php';

function refuse($reason) { return [422, ['error' => $reason]]; }
function shown($order) { return [200, array_intersect_key($order, array_flip(['id', 'status', 'amount', 'covered', 'credit']))]; }

function cached($key, $load) {
    try {
        if ($text = redis('get', $key)) return json_decode($text, true);
    } catch (RedisException) {
        return $load();
    }
    $value = $load();
    try { redis('setex', $key, 3, json_encode($value)); } catch (RedisException) {}
    return $value;
}

// Runs $work once for each Idempotency-Key, in the transaction that stores its answer.
function once($who, $work) {
    if (!isset($_SERVER['HTTP_IDEMPOTENCY_KEY'])) return [400, ['error' => 'no Idempotency-Key']];
    $key = "$who:$_SERVER[HTTP_IDEMPOTENCY_KEY]";
    $takeOver = bug('key_stuck') ? 'NOTHING' : 'UPDATE SET busy_until = excluded.busy_until WHERE k.answer IS NULL AND k.busy_until < now()';
    if (!row("INSERT INTO request_keys AS k VALUES (?, now() + make_interval(secs => ?)) ON CONFLICT (id) DO $takeOver RETURNING id",
        $key, seconds('LEASE'))) {
        $answer = row('SELECT answer FROM request_keys WHERE id = ?', $key)['answer'] ?? null;
        return $answer ? json_decode($answer, true) : [409, ['error' => 'in progress']];
    }
    try {
        return transaction(function () use ($key, $work) {
            $claim = row('SELECT answer FROM request_keys WHERE id = ? FOR UPDATE', $key);
            if (!$claim) return [409, ['error' => 'in progress']];
            if ($claim['answer']) return json_decode($claim['answer'], true);
            $answer = $work();
            rows('UPDATE request_keys SET answer = ? WHERE id = ?', json_encode($answer), $key);
            return $answer;
        });
    } catch (Throwable $error) {
        rows('DELETE FROM request_keys WHERE id = ? AND answer IS NULL', $key);
        throw $error;
    }
}

// The percentage of prescribed medicine that the insurer pays.
function rate($who) {
    try {
        return partner('GET', 'insurer', "/policies?member=$who")['percent'];
    } catch (RuntimeException $error) {
        return bug('rate_zero') ? 0 : throw $error;
    }
}

// Returns the order of a cart, or why it has none. A refusal is stored, so that a late copy of the request gets it too.
function place($who, $id, $card, $rate) {
    $cart = row('SELECT * FROM carts WHERE id = ? AND customer = ? FOR UPDATE', $id, $who);
    if (!$cart || $cart['refusal']) return $cart['refusal'] ?? 'no such cart';
    $order = row('SELECT * FROM orders WHERE cart = ? ORDER BY id DESC LIMIT 1', $id);
    if ($order && (!bug('cart_resubmitted') || in_array($order['status'], ['pending', ...CLOSED]))) return $order;
    $balance = row('SELECT credit FROM customers WHERE name = ? FOR UPDATE', $who)['credit'];
    $lines = rows('SELECT * FROM cart_lines JOIN products USING (sku) WHERE cart = ? ORDER BY sku FOR UPDATE OF products', $id);
    [$total, $covered, $rx, $refusal] = [0, 0, 0, null];
    foreach ($lines as $i => $line) {
        $total += $line['price'] * $line['packs'];
        if ($line['stock'] < $line['packs']) $refusal = 'out of stock';
        if (!$line['rx']) continue;
        $rx = 1;
        $covered += intdiv($line['price'] * $line['packs'] * $rate, 100);
        $lines[$i]['prescription'] = row('SELECT id FROM prescriptions WHERE customer = ? AND sku = ? AND packs >= ? LIMIT 1 FOR UPDATE',
            $who, $line['sku'], $line['packs'])['id'] ?? null;
        if (!$lines[$i]['prescription']) $refusal = 'no prescription';
    }
    if ($refusal) {
        rows('UPDATE carts SET refusal = ? WHERE id = ?', $refusal, $id);
        return $refusal;
    }
    $credit = max(0, min($balance, $total - $covered - 100));
    if ($credit) rows('UPDATE customers SET credit = credit - ? WHERE name = ?', $credit, $who);
    $order = row("INSERT INTO orders (cart, customer, status, rx, covered, credit, amount, card) VALUES (?, ?, 'pending', ?, ?, ?, ?, ?) RETURNING *",
        $id, $who, $rx, $covered, $credit, $total - $covered - $credit, $card);
    foreach ($lines as $line) {
        rows('UPDATE products SET stock = stock - ? WHERE sku = ?', $line['packs'], $line['sku']);
        if ($line['rx']) rows('UPDATE prescriptions SET packs = packs - ? WHERE id = ?', $line['packs'], $line['prescription']);
        rows('INSERT INTO order_lines VALUES (?, ?, ?, ?, ?)', $order['id'], $line['sku'], $line['packs'], $line['price'], $line['prescription'] ?? null);
    }
    enqueue('expire', $order['id'], seconds('HOLD'));
    return $order;
}

// An intent is confirmed only after a pending order has stored it, so closing the order always voids it.
function authorise($order) {
    $id = $order['id'];
    $intent = $order['intent'] ?? ok(bank('POST', 'payment_intents', ['amount' => $order['amount'], 'currency' => 'eur',
        'capture_method' => 'manual', 'metadata' => ['order' => $id]], "intent-$id"))['id'];
    if (!row("UPDATE orders SET intent = ? WHERE id = ? AND status = 'pending' RETURNING id", $intent, $id)) return;
    $answer = bank('POST', "payment_intents/$intent/confirm", ['payment_method' => $order['card']], "confirm-$id");
    if ($answer[0] == 402) when($id, 'pending', fn($order) => close($order, 'declined'));
    elseif (ok($answer)['status'] == 'requires_capture') authorised($id);
}

function checkout($who, $body, $cart) {
    $prescribed = row('SELECT sku FROM cart_lines JOIN products USING (sku) WHERE cart = ? AND rx LIMIT 1', $cart);
    $rate = $prescribed ? rate($who) : 0;
    $order = transaction(fn() => place($who, $cart, $body['card'], $rate));
    if (is_string($order)) return refuse($order);
    if ($order['status'] == 'pending') authorise($order);
    return shown(order($order['id']));
}

function cancel($who, $id) {
    $order = locked($id);
    if (!$order || $order['customer'] != $who) return [404, ['error' => 'no such order']];
    if (in_array($order['status'], CLOSED)) return shown($order);
    if ($order['status'] == 'capturing') return [409, ['error' => 'the payment is under way']];
    if ($order['status'] == 'shipped' || ($order['status'] == 'dispatching' && !bug('cancel_in_transit'))) return refuse('too late');
    close($order, 'cancelled');
    return shown(['status' => 'cancelled'] + $order);
}

// What comes back is destroyed, so the stock does not change.
function take_back($who, $body, $id) {
    $order = locked($id);
    if (!$order || $order['customer'] != $who || $order['status'] != 'shipped' || $order['credit']) return refuse('not returnable');
    $line = row('UPDATE order_lines SET returned = returned + 1 WHERE order_id = ? AND sku = ? AND prescription IS NULL AND returned < packs RETURNING price',
        $id, $body['sku']);
    if (!$line) return refuse('not returnable');
    refund($order, $line['price']);
    return [200, ['refund' => $line['price']]];
}

function bank_event($who, $event) {
    parse_str(strtr($_SERVER['HTTP_STRIPE_SIGNATURE'] ?? '', ',', '&'), $signature);
    $expected = hash_hmac('sha256', ($signature['t'] ?? '') . '.' . file_get_contents('php://input'), 'whsec_test');
    if (!hash_equals($expected, $signature['v1'] ?? '')) return [400, ['error' => 'wrong signature']];
    $order = row('SELECT id FROM orders WHERE intent = ?', $event['data']['object']['id']);
    if ($order) authorised($order['id']);
    return [200, []];
}

$routes = [
    'GET /products' => fn() => [200, cached('catalogue', fn() => rows('SELECT sku, price, rx FROM products ORDER BY sku'))],
    'GET /availability' => fn() => [200, cached("stock:$_GET[sku]", fn() => rows('SELECT stock FROM products WHERE sku = ?', $_GET['sku']))],
    'PUT /account' => fn($who) => [200, rows('INSERT INTO customers (name) VALUES (?) ON CONFLICT DO NOTHING', $who)],
    'GET /account' => fn($who) => [200, rows('SELECT name, credit FROM customers WHERE name = ?', $who)],
    'POST /prescriptions' => fn($who, $body) => once($who, fn() => [200,
        row('INSERT INTO prescriptions (customer, sku, packs) VALUES (?, ?, ?) RETURNING id', $who, $body['sku'], $body['packs'])]),
    'PUT /carts/*/lines' => fn($who, $body, $cart) => transaction(function () use ($who, $body, $cart) {
        rows('INSERT INTO carts (id, customer) VALUES (?, ?) ON CONFLICT DO NOTHING', $cart, $who);
        return [200, rows('INSERT INTO cart_lines VALUES (?, ?, ?) ON CONFLICT (cart, sku) DO UPDATE SET packs = excluded.packs',
            $cart, $body['sku'], $body['packs'])];
    }),
    'POST /carts/*/checkout' => 'checkout',
    'GET /orders/*' => fn($who, $body, $id) => ($order = order($id)) ? shown($order) : [404, ['error' => 'no such order']],
    'POST /orders/*/cancel' => fn($who, $body, $id) => transaction(fn() => cancel($who, $id)),
    'POST /orders/*/returns' => fn($who, $body, $id) => once($who, fn() => take_back($who, $body, $id)),
    'POST /hooks/bank' => 'bank_event',
    'POST /staff/orders/*/review' => function ($who, $body, $id) {
        when($id, 'review', fn($order) => $body['safe'] ? approve($order) : close($order, 'rejected'));
        return shown(order($id));
    },
    'POST /staff/credits' => fn($who, $body) => once($who, fn() => [200,
        rows('UPDATE customers SET credit = credit + ? WHERE name = ? RETURNING credit', $body['amount'], $body['customer'])]),
    'POST /staff/write-offs' => fn($who, $body) => once($who, fn() =>
        row('UPDATE products SET stock = stock - ? WHERE sku = ? AND stock >= ? RETURNING stock', $body['packs'], $body['sku'], $body['packs'])
            ? [200, []] : refuse('out of stock')),
    'POST /staff/purchases' => fn($who, $body) => once($who, function () use ($body) {
        $purchase = row('INSERT INTO purchases (sku, packs) VALUES (?, ?) RETURNING id', $body['sku'], $body['packs']);
        enqueue('purchase', $purchase['id']);
        return [200, $purchase];
    }),
];

$request = $_SERVER['REQUEST_METHOD'] . ' ' . parse_url($_SERVER['REQUEST_URI'], PHP_URL_PATH);
$who = substr($_SERVER['HTTP_AUTHORIZATION'] ?? '', strlen('Bearer '));
$answer = [404, ['error' => 'no such route']];
foreach ($routes as $pattern => $handler) {
    if (!preg_match('#^' . str_replace('*', '([\w-]+)', $pattern) . '$#', $request, $match)) continue;
    try {
        $answer = $handler($who, json_decode(file_get_contents('php://input'), true), ...array_slice($match, 1));
    } catch (Exception $error) {
        error_log("$request: " . $error->getMessage());
        $answer = [503, ['error' => 'please try again']];
    }
}
respond(...$answer);
