<?php
// Compares what people were told with the shop's records, the bank and the partners. The workers get 90 s to catch up.
require 'orders.php';
require 'facts.php';

function told($kind) {
    $notes = array_merge(...array_map('file', glob('/told/*.jsonl')));
    return array_filter(array_map(fn($line) => json_decode($line, true), $notes), fn($note) => $note['kind'] == $kind);
}

function sum($rows, $column, $where) {
    return array_sum(array_column(array_filter($rows, fn($row) => array_intersect_key($row, $where) == $where), $column));
}

function problems() {
    $found = [];
    $expect = function ($what, $is, $should) use (&$found) {
        if ($is != $should) $found[] = "$what: " . json_encode($is) . ', expected ' . json_encode($should);
    };
    foreach (told('gave_up') as $note) $found[] = "$note[who] never got an answer to $note[request]";
    $unfinished = row('SELECT count(*) FROM jobs')['count'];
    $orders = rows('SELECT * FROM orders ORDER BY id');
    $intents = ok(bank('GET', 'payment_intents?limit=100'))['data'];
    $refunds = ok(bank('GET', 'refunds?limit=100'))['data'];
    $parcels = array_column(partner('GET', 'depot', '/parcels'), 'contents', 'reference');
    $claims = array_column(partner('GET', 'insurer', '/claims'), 'amount', 'reference');
    $mails = partner('GET', 'mail', '/messages');
    $invoices = array_column(rows('SELECT * FROM invoices ORDER BY number'), null, 'order_id');
    $checkouts = array_column(told('checkout'), null, 'cart');
    $ended = array_column(told('ended'), 'status', 'id');
    foreach ($checkouts as $cart => $note) {
        $made = array_column(array_filter($orders, fn($order) => $order['cart'] == $cart), 'id');
        $expect("orders of cart $cart", $made, isset($note['id']) ? [$note['id']] : []);
    }
    $sent = [];
    foreach ($orders as $order) {
        ['id' => $id, 'customer' => $who] = $order;
        if (!$note = $checkouts[$order['cart']] ?? null) {
            $found[] = "nobody was told of order $id";
            continue;
        }
        $said = $note['status'] ?? '';
        $expect("status of order $id", $order['status'],
            $ended[$id] ?? (in_array($said, CLOSED) ? $said : ($said == 'pending' ? 'expired' : 'shipped')));
        $shipped = $order['status'] == 'shipped';
        [$total, $covered, $captured, $kept] = [0, 0, 0, 0];
        foreach ($note['contents'] as $sku => $packs) {
            $total += PRICES[$sku] * $packs;
            if (in_array($sku, PRESCRIBED)) $covered += PRICES[$sku] * $packs * (POLICIES[$who] ?? 0) / 100;
            if (isset($parcels[$id])) $sent[] = compact('who', 'sku', 'packs');
        }
        foreach (array_filter($intents, fn($intent) => $intent['metadata']['order'] == $id) as $intent) {
            if ($intent['status'] == 'requires_capture') $found[] = "money is still held for order $id";
            $captured += $intent['amount_received'];
            $kept += $intent['amount_received'] - sum($refunds, 'amount', ['payment_intent' => $intent['id']]);
        }
        $expect("money kept for order $id", $kept,
            $shipped ? $total - $covered - $order['credit'] - sum(told('return'), 'refund', ['order' => $id]) : 0);
        $expect("parcel of order $id", $parcels[$id] ?? [], $shipped ? $note['contents'] : []);
        $expect("claim for order $id", $claims[$id] ?? 0, $shipped ? $covered : 0);
        $expect("invoice of order $id", $invoices[$id]['amount'] ?? 0, $captured);
        $topics = array_column(array_filter($mails, fn($mail) => $mail['order_id'] == $id), 'topic');
        $due = [$order['status'], ...($captured ? ['invoice'] : []), ...(in_array($order['status'], ['declined', 'expired']) ? [] : ['confirmed'])];
        sort($topics);
        sort($due);
        $expect("mails about order $id", $topics, $due);
    }
    $expect('invoice numbers', array_column($invoices, 'number'), $invoices ? range(1, count($invoices)) : []);
    foreach (rows('SELECT sku, stock FROM products') as ['sku' => $sku, 'stock' => $stock]) {
        $of = ['sku' => $sku];
        $expect("stock of $sku", $stock,
            OPENING_STOCK[$sku] + sum(told('purchase'), 'packs', $of) - sum(told('write_off'), 'packs', $of) - sum($sent, 'packs', $of));
        if ($stock < 0) $found[] = "$sku is oversold";
    }
    $left = rows('SELECT customer AS who, sku, packs FROM prescriptions');
    foreach (rows('SELECT * FROM customers') as ['name' => $who, 'credit' => $credit]) {
        $expect("credit of $who", $credit,
            sum(told('credit'), 'amount', ['who' => $who]) - sum($orders, 'credit', ['customer' => $who, 'status' => 'shipped']));
        foreach (PRESCRIBED as $sku) {
            $of = compact('who', 'sku');
            $expect("$sku left for $who", sum($left, 'packs', $of), sum(told('prescription'), 'packs', $of) - sum($sent, 'packs', $of));
        }
    }
    $expect('unfinished jobs', $unfinished, 0);
    return $found;
}

for ($until = time() + 90;; sleep(6)) {
    try {
        $found = problems();
    } catch (Exception $error) {
        $found = ['cannot audit: ' . $error->getMessage()];
    }
    if (!$found || time() > $until) break;
}
echo $found ? implode("\n", array_reverse($found)) : 'all is in order', "\n";
exit($found ? 1 : 0);
