<?php
// Jobs, mails and the import of received goods. Each step may run again, and in both workers at once.
require 'orders.php';

function job_expire($id) { when($id, 'pending', fn($order) => close($order, 'expired')); }

function job_void($id) {
    $intent = order($id)['intent'] ?? null;
    if (!$intent || in_array(ok(bank('GET', "payment_intents/$intent"))['status'], ['canceled', 'succeeded'])) return;
    ok(bank('POST', "payment_intents/$intent/cancel"));
}

function job_capture($id) {
    $order = row("UPDATE orders SET status = 'capturing' WHERE id = ? AND status IN ('approved', 'capturing') RETURNING intent", $id);
    if (!$order) return;
    [$status, $intent] = bank('POST', "payment_intents/$order[intent]/capture");
    if ($status != 200 && !bug('capture_refused')) $intent = ok(bank('GET', "payment_intents/$order[intent]"));
    if (($intent['status'] ?? '') == 'requires_capture') throw new RuntimeException("order $id is not captured yet");
    when($id, 'capturing', function ($order) use ($id, $intent) {
        if (($intent['status'] ?? '') != 'succeeded') return close($order, 'failed');
        move($order, 'paid');
        enqueue('invoice', $id);
        enqueue('dispatch', $id, seconds('PACKING'));
    });
}

function job_invoice($id) {
    transaction(function () use ($id) {
        if (!bug('invoice_twins')) rows('LOCK TABLE invoices IN EXCLUSIVE MODE');
        $number = row('SELECT coalesce(max(number), 0) + 1 AS next FROM invoices')['next'];
        $order = order($id);
        if (row('INSERT INTO invoices VALUES (?, ?, ?) ON CONFLICT DO NOTHING RETURNING number', $id, $number, $order['amount'])) {
            notify($order, 'invoice');
        }
    });
}

function job_dispatch($id) {
    if (!row("UPDATE orders SET status = 'dispatching' WHERE id = ? AND status IN ('paid', 'dispatching') RETURNING id", $id)) return;
    partner('POST', 'depot', '/parcels', ['reference' => $id, 'contents' => array_column(lines($id), 'packs', 'sku')]);
    when($id, 'dispatching', function ($order) {
        move($order, 'shipped');
        if ($order['covered']) enqueue('claim', $order['id']);
        notify($order, 'shipped');
    });
}

function job_claim($id) { partner('POST', 'insurer', '/claims', ['reference' => $id, 'amount' => order($id)['covered']]); }

function job_refund($id) {
    $refund = row('SELECT r.*, o.intent FROM refunds r JOIN orders o ON o.id = r.order_id WHERE r.id = ? AND at_bank IS NULL', $id);
    if (!$refund) return;
    $made = ok(bank('POST', 'refunds', ['payment_intent' => $refund['intent'], 'amount' => $refund['amount'],
        'metadata' => ['refund' => $id]], "refund-$id"));
    rows('UPDATE refunds SET at_bank = ? WHERE id = ?', $made['id'], $id);
}

function job_purchase($id) {
    partner('POST', 'depot', '/purchases', row('SELECT id AS reference, sku, packs FROM purchases WHERE id = ?', $id));
}

function run_jobs() {
    $free = bug('job_stranded') ? 'AND NOT taken' : '';
    while ($job = row("UPDATE jobs SET taken = true, due = now() + make_interval(secs => ?) WHERE id = "
        . "(SELECT id FROM jobs WHERE due <= now() $free ORDER BY due, id LIMIT 1 FOR UPDATE SKIP LOCKED) RETURNING *", seconds('LEASE'))) {
        try {
            "job_$job[kind]"($job['subject']);
            rows('DELETE FROM jobs WHERE id = ?', $job['id']);
        } catch (Exception $error) {
            error_log("$job[kind] $job[subject]: " . $error->getMessage());
            rows("UPDATE jobs SET taken = false, due = now() + interval '2 seconds' WHERE id = ?", $job['id']);
            return;
        }
    }
}

function relay_mails() {
    $due = rows('UPDATE mails SET due = now() + make_interval(secs => ?) WHERE NOT sent AND due <= now() RETURNING id', seconds('LEASE'));
    if ($due) redis('rPush', 'mails', ...array_column($due, 'id'));
}

function send_mails() {
    foreach (redis('lRange', 'mails', 0, 9) ?: [] as $id) {
        $mail = row('SELECT m.id AS reference, order_id, topic, customer FROM mails m JOIN orders o ON o.id = order_id WHERE m.id = ? AND NOT sent', $id);
        if ($mail) {
            partner('POST', 'mail', '/messages', $mail);
            rows('UPDATE mails SET sent = true WHERE id = ?', $id);
        }
        redis('lRem', 'mails', $id, 0);
    }
}

function import_receipts() {
    $position = row("SELECT position FROM cursors WHERE feed = 'receipts'")['position'];
    $receipts = partner('GET', 'depot', "/receipts?after=$position");
    if (!$receipts) return;
    $advance = fn() => rows("UPDATE cursors SET position = greatest(position, ?) WHERE feed = 'receipts'", $position + count($receipts));
    if (bug('cursor_first')) $advance();
    foreach ($receipts as $receipt) {
        transaction(function () use ($receipt) {
            if (!row('INSERT INTO receipts VALUES (?) ON CONFLICT DO NOTHING RETURNING id', $receipt['reference'])) return;
            rows('UPDATE products SET stock = stock + ? WHERE sku = ?', $receipt['packs'], $receipt['sku']);
        });
    }
    if (!bug('cursor_first')) $advance();
}

usleep(random_int(0, 999999));
for ($round = 0, $until = time() + 25; time() < $until; $round++) {
    foreach (['run_jobs', 'relay_mails', 'send_mails', ...($round % 5 ? [] : ['import_receipts'])] as $step) {
        try {
            $step();
        } catch (Exception $error) {
            error_log("$step: " . $error->getMessage());
        }
    }
    usleep(random_int(800000, 1200000));
}
