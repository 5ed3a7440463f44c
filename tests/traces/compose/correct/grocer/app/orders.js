// The checkout, and the steps that app servers and worker share.
// Rows are locked in this order: basket, order, slot, products, customer.
const { bug, Refusal } = require('./common');
const cache = require('./cache');
const db = require('./db');
const slots = require('./slots');

const DELIVERY_FEE = 350;

const isUnpaid = (order) => ['unpaid', 'declined'].includes(order.state);
const lock = (tx, id) => tx.one('SELECT * FROM orders WHERE id = $1 FOR UPDATE', id);
const setState = (tx, id, state) => tx.run('UPDATE orders SET state = $2 WHERE id = $1', id, state);

const enqueue = (tx, kind, subject, seconds = 0) => tx.run(
  'INSERT INTO jobs (kind, subject, run_at) VALUES ($1, $2, now() + make_interval(secs => $3))',
  kind, subject, seconds);

const confirm = (tx, id, paymentId) => tx.run(
  "UPDATE orders SET state = 'confirmed', confirmed_at = now(), payment_id = $2 WHERE id = $1",
  id, paymentId);

async function addPoints(tx, order, points, reason) {
  if (!points) return;
  const customer = await tx.one(
    'UPDATE customers SET points = points + $2 WHERE id = $1 AND points + $2 >= 0 RETURNING id',
    order.customer_id, points);
  if (!customer) throw new Refusal(409, 'too few points');
  await tx.run(
    'INSERT INTO point_entries (customer_id, order_id, points, reason) VALUES ($1, $2, $3, $4)',
    order.customer_id, order.id, points, reason);
}

async function addLines(tx, orderId, lines) {
  for (const line of lines) {
    const product = await tx.one(
      'UPDATE products SET stock = stock - $2 WHERE id = $1 AND stock >= $2 RETURNING id',
      line.product_id, line.quantity);
    if (!product) throw new Refusal(409, 'sold out');
    await tx.run(
      'INSERT INTO order_lines (order_id, product_id, quantity, price) VALUES ($1, $2, $3, $4)',
      orderId, line.product_id, line.quantity, line.price);
  }
}

async function restock(tx, orderId) {
  const lines = await tx.all(
    'SELECT * FROM order_lines WHERE order_id = $1 ORDER BY product_id', orderId);
  for (const line of lines) {
    await tx.run(
      'UPDATE products SET stock = stock + $2 WHERE id = $1', line.product_id, line.quantity);
  }
}

// Ends an order early, and gives back all that it has taken.
async function close(tx, order, state) {
  await setState(tx, order.id, state);
  await tx.run(
    "UPDATE bookings SET state = 'released' WHERE order_id = $1 AND state = 'active'", order.id);
  await restock(tx, order.id);
  await addPoints(tx, order, order.points_used, 'returned');
  if (order.payment_id) await enqueue(tx, 'release_card', order.payment_id);
}

const basketLines = (tx, basketId) => tx.all(
  `SELECT product_id, quantity, price FROM basket_lines JOIN products ON id = product_id
   WHERE basket_id = $1 AND quantity > 0 ORDER BY product_id`, basketId);

const priceOf = (lines, points) =>
  lines.reduce((sum, line) => sum + line.quantity * line.price, DELIVERY_FEE - points);

async function place(tx, basket, wish) {
  const lines = await basketLines(tx, basket.id);
  if (!lines.length) throw new Refusal(409, 'empty basket');
  const points = wish.points ?? 0;
  const order = await tx.one(
    `INSERT INTO orders (customer_id, basket_id, revision, at_door, total, points_used)
     VALUES ($1, $2, $3, $4, $5, $6) RETURNING *`,
    basket.customer_id, basket.id, basket.revision, !!wish.atDoor, priceOf(lines, points), points);
  await slots.book(tx, order, wish.slot);
  await tx.run('DELETE FROM holds WHERE customer_id = $1', basket.customer_id);
  await addLines(tx, order.id, lines);
  await addPoints(tx, order, -points, 'spent');
  await tx.run('UPDATE baskets SET order_id = $2 WHERE id = $1', basket.id, order.id);
  if (order.at_door) await confirm(tx, order.id, null);
  return { id: order.id };
}

// The basket has an order already. If that is unpaid, it follows the changes of the basket.
async function resume(tx, basket) {
  const order = await lock(tx, basket.order_id);
  if (!isUnpaid(order) || order.revision === basket.revision) return { id: order.id };
  const lines = await basketLines(tx, basket.id);
  if (!lines.length) throw new Refusal(409, 'empty basket');
  await restock(tx, order.id);
  await tx.run('DELETE FROM order_lines WHERE order_id = $1', order.id);
  await tx.run(
    "UPDATE orders SET total = $2, revision = $3, state = 'unpaid' WHERE id = $1",
    order.id, priceOf(lines, order.points_used), basket.revision);
  if (bug('lines_lost')) return { id: order.id, linesToSave: lines };
  await addLines(tx, order.id, lines);
  return { id: order.id };
}

async function checkOut(loaded, wish) {
  const { id, linesToSave } = await db.transaction(async (tx) => {
    const basket = bug('basket_before_lock')
      ? loaded : await tx.one('SELECT * FROM baskets WHERE id = $1 FOR UPDATE', loaded.id);
    return basket.order_id ? resume(tx, basket) : place(tx, basket, wish);
  });
  if (linesToSave) await db.transaction((tx) => addLines(tx, id, linesToSave));
  await cache.forget('slots');
  return id;
}

const cancel = (id) => db.transaction(async (tx) => {
  const order = await lock(tx, id);
  if (order.state === 'cancelled') return;
  if (!isUnpaid(order) && order.state !== 'confirmed') throw new Refusal(409, 'too late');
  await close(tx, order, 'cancelled');
});

module.exports = {
  isUnpaid, lock, setState, enqueue, confirm, addPoints, close, basketLines,
  checkOut, cancel,
};
