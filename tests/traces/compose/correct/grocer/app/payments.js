// Cards are authorised at the checkout, and captured when the goods are picked.
const { bug, Refusal } = require('./common');
const bank = require('./bank');
const db = require('./db');
const orders = require('./orders');

const find = (tx, id) => tx.one('SELECT * FROM payments WHERE id = $1', id);
const setState = (tx, id, state) =>
  tx.run('UPDATE payments SET state = $2 WHERE id = $1', id, state);

async function authorised(tx, payment) {
  const order = await orders.lock(tx, payment.order_id);
  if (order.payment_id === payment.id) return;
  const waits = orders.isUnpaid(order) || (bug('paid_after_expiry') && order.state === 'expired');
  if (waits && order.revision === payment.revision) {
    await setState(tx, payment.id, 'authorised');
    await orders.confirm(tx, order.id, payment.id);
  } else {
    await orders.enqueue(tx, 'release_card', payment.id);
  }
}

async function declined(tx, payment) {
  const order = await orders.lock(tx, payment.order_id);
  await setState(tx, payment.id, 'declined');
  if (order.state === 'unpaid' || bug('late_decline')) {
    await orders.setState(tx, order.id, 'declined');
  }
}

// There is one payment for each card and revision of the order, so a retry finds the same one.
const begin = (orderId, card) => db.transaction(async (tx) => {
  const order = await orders.lock(tx, orderId);
  if (!orders.isUnpaid(order)) return null;
  const known = await tx.one(
    'SELECT * FROM payments WHERE order_id = $1 AND revision = $2 AND card = $3',
    order.id, order.revision, card);
  if (known) return known;
  const payment = await tx.one(
    'INSERT INTO payments (order_id, revision, card, amount) VALUES ($1, $2, $3, $4) RETURNING *',
    order.id, order.revision, card, order.total);
  await orders.enqueue(tx, 'release_card', payment.id, 25);
  return payment;
});

async function intentOf(payment) {
  if (payment.intent) return payment.intent;
  const intent = await bank.post('/payment_intents', {
    amount: payment.amount, currency: 'eur', capture_method: 'manual',
    'metadata[order]': payment.order_id, 'metadata[payment_attempt]': payment.id,
  }, `intent-${payment.id}`);
  const stored = await db.one(
    "UPDATE payments SET intent = $2 WHERE id = $1 AND state <> 'released' RETURNING id",
    payment.id, intent.id);
  if (!stored) throw new Refusal(409, 'too late');
  return intent.id;
}

async function pay(orderId, card) {
  const payment = await begin(orderId, card);
  if (!payment) return;
  const intent = await intentOf(payment);
  try {
    const result = await bank.post(
      `/payment_intents/${intent}/confirm`, { payment_method: card }, `confirm-${payment.id}`);
    if (result.status === 'requires_capture') await db.transaction((tx) => authorised(tx, payment));
  } catch (error) {
    throw error.bankStatus === 402 ? new Refusal(402, 'card declined') : error;
  }
}

const onEvent = (event) => db.transaction(async (tx) => {
  const isNew = await tx.one(
    'INSERT INTO events VALUES ($1) ON CONFLICT DO NOTHING RETURNING id', event.id);
  if (!isNew) return;
  const payment = await find(tx, event.data.object.metadata.payment_attempt);
  if (event.type === 'payment_intent.payment_failed') await declined(tx, payment);
  if (event.type === 'payment_intent.amount_capturable_updated') await authorised(tx, payment);
});

// Frees the money on a card, unless the order needs it.
async function release(id) {
  const payment = await db.transaction(async (tx) => {
    const order = await orders.lock(tx, (await find(tx, id)).order_id);
    if (orders.isUnpaid(order)) throw new Refusal(409, 'the order may still be paid');
    if (order.payment_id === id && order.state !== 'cancelled') return null;
    return tx.one("UPDATE payments SET state = 'released' WHERE id = $1 RETURNING intent", id);
  });
  if (!payment?.intent) return;
  const intent = await bank.get(`/payment_intents/${payment.intent}`);
  if (intent.status !== 'canceled') await bank.post(`/payment_intents/${intent.id}/cancel`);
}

// Says whether the shop has the money.
async function capture(order) {
  const path = `/payment_intents/${(await find(db, order.payment_id)).intent}`;
  try {
    await bank.post(`${path}/capture`, { amount_to_capture: order.due });
    return true;
  } catch (error) {
    if (error.code !== 'payment_intent_unexpected_state') throw error;
    if (bug('already_captured')) return false;
    return (await bank.get(path)).status === 'succeeded';
  }
}

async function sendRefund(refund) {
  const { intent } = await db.one(
    'SELECT intent FROM payments p JOIN orders o ON o.payment_id = p.id WHERE o.id = $1',
    refund.order_id);
  let made;
  try {
    made = await bank.post('/refunds', {
      payment_intent: intent, amount: refund.amount, 'metadata[refund]': refund.id,
    }, `refund-${refund.id}`);
  } catch (error) {
    if (bug('refund_row_deleted')) await db.run('DELETE FROM refunds WHERE id = $1', refund.id);
    throw error;
  }
  await db.run('UPDATE refunds SET bank_id = $2 WHERE id = $1', refund.id, made.id);
}

// A customer complains of a product, and gets its price back, once.
async function claim(order, productId) {
  if (order.state !== 'delivered' || order.at_door) throw new Refusal(409, 'cannot be refunded');
  await db.run(
    `INSERT INTO refunds (order_id, product_id, amount)
     SELECT order_id, product_id, quantity * price FROM order_lines
     WHERE order_id = $1 AND product_id = $2 AND NOT missing ON CONFLICT DO NOTHING`,
    order.id, productId);
  const refund = await db.one(
    'SELECT * FROM refunds WHERE order_id = $1 AND product_id = $2', order.id, productId);
  if (!refund) throw new Refusal(404, 'this product was not delivered');
  if (!refund.bank_id) await sendRefund(refund);
  return { amount: refund.amount };
}

module.exports = { setState, pay, onEvent, release, capture, sendRefund, claim };
