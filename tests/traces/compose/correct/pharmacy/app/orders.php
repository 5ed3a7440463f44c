<?php
// An order goes through pending, review (with a prescription), approved, capturing, paid, dispatching and shipped,
// or ends in one of CLOSED. The functions that change it run in a transaction that has locked it.
require 'base.php';

const CLOSED = ['declined', 'expired', 'rejected', 'cancelled', 'failed'];

function order($id) { return row('SELECT * FROM orders WHERE id = ?', $id); }
function lines($id) { return rows('SELECT * FROM order_lines WHERE order_id = ? ORDER BY sku', $id); }
function locked($id) { return row('SELECT * FROM orders WHERE id = ? FOR UPDATE', $id); }
function move($order, $status) { rows('UPDATE orders SET status = ? WHERE id = ?', $status, $order['id']); }

// Runs $change if the order has this status.
function when($id, $status, $change) {
    transaction(function () use ($id, $status, $change) {
        $order = locked($id);
        if ($order && $order['status'] == $status) $change($order);
    });
}

function enqueue($kind, $subject, $delay = 0) {
    rows('INSERT INTO jobs (kind, subject, due) VALUES (?, ?, now() + make_interval(secs => ?))', $kind, $subject, $delay);
}

function notify($order, $topic) {
    $direct = bug('queued_early');
    $mail = row('INSERT INTO mails (order_id, topic, due) VALUES (?, ?, ?) RETURNING id',
        $order['id'], $topic, $direct ? null : 'now');
    if ($direct) redis('rPush', 'mails', $mail['id']);
}

function approve($order) {
    move($order, 'approved');
    enqueue('capture', $order['id']);
}

function authorised($id) {
    when($id, 'pending', function ($order) {
        $order['rx'] ? move($order, 'review') : approve($order);
        notify($order, 'confirmed');
    });
}

function refund($order, $amount) {
    enqueue('refund', row('INSERT INTO refunds (order_id, amount) VALUES (?, ?) RETURNING id', $order['id'], $amount)['id']);
}

// Gives back all that the order has taken.
function close($order, $status) {
    move($order, $status);
    if ($order['credit']) rows('UPDATE customers SET credit = credit + ? WHERE name = ?', $order['credit'], $order['customer']);
    foreach (lines($order['id']) as $line) {
        rows('UPDATE products SET stock = stock + ? WHERE sku = ?', $line['packs'], $line['sku']);
        if ($line['prescription']) rows('UPDATE prescriptions SET packs = packs + ? WHERE id = ?', $line['packs'], $line['prescription']);
    }
    in_array($order['status'], ['paid', 'dispatching']) ? refund($order, $order['amount']) : enqueue('void', $order['id']);
    notify($order, $status);
}
