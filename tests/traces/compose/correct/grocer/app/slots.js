// Delivery slots. A place is taken by a customer's short hold, or by an order's booking.
const { bug, Refusal } = require('./common');
const db = require('./db');

const LEFT_OUT = bug('unpaid_not_counted') ? "AND o.state NOT IN ('unpaid', 'declined')" : '';
const FREE = `(capacity
  - (SELECT count(*) FROM holds h
     WHERE h.slot_id = s.id AND h.expires_at > now() AND h.customer_id <> $1)
  - (SELECT count(*) FROM bookings b JOIN orders o ON o.id = b.order_id
     WHERE b.slot_id = s.id AND b.state = 'active' ${LEFT_OUT}))::int AS free`;

const list = () => db.all(`SELECT id, name, ${FREE} FROM slots s ORDER BY id`, 0);

async function needPlace(tx, slotId, customerId) {
  const slot = await tx.one('SELECT id FROM slots WHERE id = $1 FOR UPDATE', slotId);
  if (!slot) throw new Refusal(404, 'no such slot');
  const { free } = await tx.one(`SELECT ${FREE} FROM slots s WHERE id = $2`, customerId, slotId);
  if (free <= 0) throw new Refusal(409, 'slot full');
}

const hold = (slotId, customerId) => db.transaction(async (tx) => {
  await needPlace(tx, slotId, customerId);
  return tx.one(
    `INSERT INTO holds VALUES ($1, $2, now() + interval '10 seconds') ON CONFLICT (customer_id)
     DO UPDATE SET slot_id = $2, expires_at = excluded.expires_at RETURNING slot_id`,
    customerId, slotId);
});

async function book(tx, order, slotId) {
  await needPlace(tx, slotId, order.customer_id);
  return tx.one(
    'INSERT INTO bookings (order_id, slot_id) VALUES ($1, $2) RETURNING *', order.id, slotId);
}

const activeBooking = (tx, orderId) =>
  tx.one("SELECT * FROM bookings WHERE order_id = $1 AND state = 'active'", orderId);

const move = (bookingId, slotId, customerId) => db.transaction(async (tx) => {
  const order = await tx.one(
    `SELECT * FROM orders WHERE id = (SELECT order_id FROM bookings WHERE id = $1)
     AND customer_id = $2 FOR UPDATE`, bookingId, customerId);
  if (!order) throw new Refusal(404, 'no such booking');
  if (!bug('moved_twice')) {
    const active = await activeBooking(tx, order.id);
    if (active?.slot_id === slotId) return active;
    if (active?.id !== bookingId) throw new Refusal(409, 'this booking is over');
  }
  if (order.state !== 'confirmed') throw new Refusal(409, 'too late');
  await tx.run("UPDATE bookings SET state = 'moved' WHERE id = $1", bookingId);
  return book(tx, order, slotId);
});

module.exports = { list, hold, book, activeBooking, move };
