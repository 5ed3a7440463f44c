// Waits for pending work. Then compares the books with themselves, the bank and the customers.
const fs = require('fs');
const { sleep } = require('./common');
const bank = require('./bank');
const db = require('./db');

const ENDED_EARLY = "('expired', 'cancelled', 'failed')";

const PENDING = `
  SELECT 'order ' || id || ' is still ' || state AS what FROM orders
  WHERE state <> 'delivered' AND state NOT IN ${ENDED_EARLY}
  UNION ALL SELECT 'the job ' || kind || ' is not done' FROM jobs
  UNION ALL SELECT 'refund ' || id || ' is not sent' FROM refunds WHERE bank_id IS NULL`;

// None of these may find a row.
const RULES = {
  'a slot has more deliveries than places': `
    SELECT s.name, capacity, count(*) FROM slots s JOIN bookings ON slot_id = s.id
    WHERE state = 'active' GROUP BY s.id HAVING count(*) > capacity`,
  'an order has the wrong number of places in the vans': `
    SELECT o.id, o.state, count(b.id) FROM orders o
    LEFT JOIN bookings b ON order_id = o.id AND b.state = 'active'
    GROUP BY o.id HAVING count(b.id) <> (o.state NOT IN ${ENDED_EARLY})::int`,
  'a basket was delivered twice': `
    SELECT basket_id FROM orders WHERE state = 'delivered' GROUP BY 1 HAVING count(*) > 1`,
  'the stock does not match the orders': `
    SELECT name, stock FROM products p WHERE stock < 0 OR received - stock <> (
      SELECT coalesce(sum(quantity), 0) FROM order_lines JOIN orders o ON o.id = order_id
      WHERE product_id = p.id AND state NOT IN ${ENDED_EARLY})`,
  'an order costs something else than the goods that were delivered': `
    SELECT id, due FROM orders o WHERE state = 'delivered' AND due <> 350 - points_used + (
      SELECT coalesce(sum(quantity * price), 0) FROM order_lines
      WHERE order_id = o.id AND NOT missing)`,
  'the points do not match the orders': `
    SELECT name, points FROM customers c WHERE points <> 100 + (
      SELECT coalesce(sum(CASE WHEN state = 'delivered' THEN due / 100 ELSE 0 END - points_used), 0)
      FROM orders WHERE customer_id = c.id AND state NOT IN ${ENDED_EARLY})`,
  'the points do not match their entries': `
    SELECT name, points FROM customers c WHERE points <> 100 + (
      SELECT coalesce(sum(points), 0) FROM point_entries WHERE customer_id = c.id)`,
};

async function patiently(work) {
  for (let tries = 1; ; tries++) {
    try {
      return await work();
    } catch (error) {
      if (tries === 10) throw error;
      await sleep(2);
    }
  }
}

const rows = (sql) => patiently(() => db.all(sql));
const atBank = async (list) => (await patiently(() => bank.get(`/${list}?limit=100`))).data;
const sum = (items, field) => items.reduce((total, item) => total + item[field], 0);

async function* pendingWork() {
  let pending = await rows(PENDING);
  for (let waited = 0; pending.length && waited < 120; waited += 3) {
    await sleep(3);
    pending = await rows(PENDING);
  }
  for (const { what } of pending) yield `${what} after two minutes`;
}

async function* books() {
  for (const [rule, sql] of Object.entries(RULES)) {
    for (const row of await rows(sql)) yield `${rule}: ${JSON.stringify(row)}`;
  }
}

async function* money() {
  const intents = await atBank('payment_intents');
  const paidBack = await atBank('refunds');
  const refunds = await rows('SELECT * FROM refunds');
  for (const order of await rows('SELECT * FROM orders ORDER BY id')) {
    const own = intents.filter((intent) => Number(intent.metadata.order) === order.id);
    const taken = sum(own, 'amount_received');
    const due = order.state === 'delivered' && !order.at_door ? order.due : 0;
    if (taken !== due) yield `order ${order.id} is ${order.state}: ${due} due, ${taken} taken`;
    if (own.some((intent) => intent.status === 'requires_capture')) {
      yield `order ${order.id} is ${order.state}, and still blocks money on a card`;
    }
    const isOwn = (refund) => own.some((intent) => intent.id === refund.payment_intent);
    const sent = sum(paidBack.filter(isOwn), 'amount');
    const owed = sum(refunds.filter((refund) => refund.order_id === order.id), 'amount');
    if (sent !== owed) yield `order ${order.id}: ${owed} to refund, ${sent} refunded by the bank`;
  }
}

async function* promises() {
  const orders = await rows(`
    SELECT id, state, total,
      (SELECT max(slot_id) FROM bookings WHERE order_id = o.id AND state = 'active') AS slot,
      (SELECT sum(amount)::int FROM refunds WHERE order_id = o.id) AS refunded
    FROM orders o`);
  for (const notes of JSON.parse(fs.readFileSync('/diary/notes.json'))) {
    if (!notes.order) continue;
    const order = orders.find(({ id }) => id === notes.order) ?? { state: 'lost' };
    const told = (what) => `${notes.name} was told ${what}, but has ${JSON.stringify(order)}`;
    const withdrawn = notes.triedToCancel && order.state === 'cancelled';
    const kept = order.state === 'delivered' && order.total === notes.confirmedFor;
    if (notes.confirmedFor && !kept && !withdrawn) yield told('that the order is confirmed');
    if (notes.cancelled && !withdrawn) yield told('that the order is cancelled');
    if (notes.movedTo && order.slot !== notes.movedTo) yield told('that the delivery is moved');
    if (notes.refunded && order.refunded !== notes.refunded) yield told('of a refund');
  }
}

async function main() {
  const findings = [];
  for (const check of [pendingWork, books, money, promises]) {
    for await (const finding of check()) findings.push(finding);
  }
  // The first finding comes last, because a report quotes the last line.
  console.log(findings.reverse().join('\n') || 'the books are right');
  process.exit(findings.length ? 1 : 0);
}

main();
