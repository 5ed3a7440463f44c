// The life of an order. Each step may be repeated, by the servers and by the worker.
const { bug, db, enqueue, transaction } = require("./store");
const { Refusal, accepted, bank } = require("./web");

const findOrder = (id) => db.one("SELECT * FROM orders WHERE id = $1", id);

async function lockOrder(tx, id) {
  const order = await tx.one("SELECT * FROM orders WHERE id = $1 FOR UPDATE", id);
  if (!order) throw new Refusal(404, "no such order");
  return order;
}

const setStatus = (tx, id, status) => tx.one("UPDATE orders SET status = $2 WHERE id = $1 RETURNING *", id, status);

async function addPoints(tx, customer, amount, reason) {
  if (!amount) return;
  await tx.all("UPDATE customers SET points = points + $2 WHERE id = $1", customer, amount);
  await tx.all("INSERT INTO point_entries VALUES ($1, $2, $3)", customer, reason, amount);
}

// Adds the order's quantities, times these factors, to the two counts of each product.
async function moveStock(tx, id, onHand, reserved) {
  for (const line of await tx.all("SELECT sku, quantity FROM order_lines WHERE order_id = $1 ORDER BY sku", id)) {
    await tx.all(
      "UPDATE products SET on_hand = on_hand + $2, reserved = reserved + $3, version = version + 1 WHERE sku = $1",
      line.sku, onHand * line.quantity, reserved * line.quantity);
    await enqueue(tx, "refresh", line.sku);
  }
}

async function takeSlot(tx, slot) {
  if (!(await tx.one("UPDATE slots SET booked = booked + 1 WHERE id = $1 AND booked < capacity RETURNING id", slot)))
    throw new Refusal(422, "the slot is full");
}
const freeSlot = (tx, slot) => tx.all("UPDATE slots SET booked = booked - 1 WHERE id = $1", slot);

async function takeCoupon(tx, code) {
  const coupon = await tx.one("UPDATE coupons SET used = used + 1 WHERE code = $1 AND used < max_uses RETURNING discount", code);
  if (!coupon) throw new Refusal(422, "the coupon is used up");
  return coupon.discount;
}

async function spendPoints(tx, customer, points, id) {
  const account = await tx.one("SELECT points FROM customers WHERE id = $1", customer);
  if (account.points < points) throw new Refusal(422, "too few points");
  if (bug("points_snapshot")) {
    await tx.all("UPDATE customers SET points = $2 WHERE id = $1", customer, account.points - points);
  } else if (!(await tx.one("UPDATE customers SET points = points - $2 WHERE id = $1 AND points >= $2 RETURNING id", customer, points))) {
    throw new Refusal(422, "too few points");
  }
  await tx.all("INSERT INTO point_entries VALUES ($1, $2, $3)", customer, `spent on ${id}`, -points);
}

async function place({ cart: id, customer, slot, coupon = null, points = 0 }) {
  const known = await findOrder(id);
  if (known) return known;
  let discount = coupon && bug("coupon_first") ? await takeCoupon(db, coupon) : 0;
  return transaction(async (tx) => {
    const fresh = await tx.one(
      "INSERT INTO orders (id, customer, slot, coupon, points) VALUES ($1, $2, $3, $4, $5) ON CONFLICT DO NOTHING RETURNING id",
      id, customer, slot, coupon, points);
    if (!fresh) return lockOrder(tx, id);
    if (points) await spendPoints(tx, customer, points, id);
    const lines = await tx.all("SELECT sku, quantity FROM cart_lines WHERE cart = $1 ORDER BY sku", id);
    if (!lines.length) throw new Refusal(422, "the cart is empty");
    let sum = 0;
    for (const { sku, quantity } of lines) {
      const product = await tx.one(
        "UPDATE products SET reserved = reserved + $2, version = version + 1 WHERE sku = $1 AND on_hand - reserved >= $2 RETURNING price",
        sku, quantity);
      if (!product) throw new Refusal(422, `sold out: ${sku}`);
      await tx.all("INSERT INTO order_lines VALUES ($1, $2, $3, $4)", id, sku, quantity, product.price);
      await enqueue(tx, "refresh", sku);
      sum += quantity * product.price;
    }
    await takeSlot(tx, slot);
    if (coupon && !discount) discount = await takeCoupon(tx, coupon);
    await tx.all("DELETE FROM cart_lines WHERE cart = $1", id);
    await enqueue(tx, "expire", id, Number(process.env.HOLD_SECONDS));
    return tx.one("UPDATE orders SET total = $2 WHERE id = $1 RETURNING *", id, sum - discount - points);
  });
}

// Books a payment that the bank has confirmed.
const settle = (id) =>
  transaction(async (tx) => {
    const order = bug("settle_unlocked") ? await tx.one("SELECT * FROM orders WHERE id = $1", id) : await lockOrder(tx, id);
    const payable = bug("late_event") ? ["pending", "cancelled"] : ["pending"];
    if (!payable.includes(order.status)) return order;
    const paid = await setStatus(tx, id, "paid");
    await moveStock(tx, id, -1, order.status === "pending" ? -1 : 0);
    await enqueue(tx, "mail", `${id}:paid`);
    return paid;
  });

const fetchIntent = async (intent) => accepted(await bank("GET", `payment_intents/${intent}`));

// The intent is stored before it is confirmed, so that `expire` knows of every payment that can succeed.
async function pay(id, card) {
  let order = await findOrder(id);
  if (!order) throw new Refusal(404, "no such order");
  if (order.status !== "pending") return order;
  if (!order.intent) {
    const form = { amount: order.total, currency: "eur", "metadata[order]": id };
    const intent = accepted(await bank("POST", "payment_intents", form, `intent-${id}`));
    order = await db.one(
      "UPDATE orders SET intent = coalesce(intent, $2) WHERE id = $1 AND status = 'pending' RETURNING *", id, intent.id);
    if (!order) return findOrder(id);
  }
  const answer = await bank("POST", `payment_intents/${order.intent}/confirm`, { payment_method: card });
  if (answer.status === 402) throw new Refusal(402, "the card was declined");
  const { status } = answer.status === 200 ? answer.body : await fetchIntent(order.intent);
  if (status !== "succeeded") throw new Error(`the payment is ${status}`);
  return settle(id);
}

async function giveBack(tx, order, status) {
  await addPoints(tx, order.customer, order.points, `returned from ${order.id}`);
  if (order.status === "pending") await moveStock(tx, order.id, 0, -1);
  else await moveStock(tx, order.id, 1, 0);
  await freeSlot(tx, order.slot);
  if (order.coupon) await tx.all("UPDATE coupons SET used = used - 1 WHERE code = $1", order.coupon);
  await enqueue(tx, "mail", `${order.id}:${status}`);
  return setStatus(tx, order.id, status);
}

async function expire(id) {
  const seen = await findOrder(id);
  if (seen.status !== "pending") return;
  if (seen.intent && !bug("expire_unasked")) {
    const answer = await bank("POST", `payment_intents/${seen.intent}/cancel`, {});
    const { status } = answer.status === 200 ? answer.body : await fetchIntent(seen.intent);
    if (status === "succeeded") return settle(id);
    if (status !== "canceled") throw new Error(`the payment is ${status}`);
  }
  await transaction(async (tx) => {
    const order = await lockOrder(tx, id);
    if (order.intent !== seen.intent) throw new Error("a payment has begun");
    if (order.status === "pending") await giveBack(tx, order, "expired");
  });
}

// Without an amount it refunds all that is left. The caller has locked the order.
async function oweRefund(tx, order, reason, amount, delay) {
  const known = await tx.one("SELECT * FROM refunds WHERE order_id = $1 AND reason = $2", order.id, reason);
  if (known) return known;
  const { sum } = await tx.one("SELECT coalesce(sum(amount), 0)::int AS sum FROM refunds WHERE order_id = $1", order.id);
  if (sum + (amount ?? 0) > order.total) throw new Refusal(422, "more than was paid");
  const refund = await tx.one(
    "INSERT INTO refunds (order_id, reason, amount) VALUES ($1, $2, $3) RETURNING *", order.id, reason, amount ?? order.total - sum);
  await enqueue(tx, "refund", refund.id, delay);
  return refund;
}

async function sendRefund(id) {
  const refund = await db.one("SELECT r.*, o.intent FROM refunds r JOIN orders o ON o.id = r.order_id WHERE r.id = $1", id);
  if (!refund || refund.bank_id) return;
  const form = { payment_intent: refund.intent, amount: refund.amount, "metadata[refund]": id };
  const made = accepted(await bank("POST", "refunds", form, `refund-${id}`));
  await db.all("UPDATE refunds SET bank_id = $2 WHERE id = $1", id, made.id);
}

const cancel = (id) =>
  transaction(async (tx) => {
    const order = await lockOrder(tx, id);
    if (order.status === "cancelled") return order;
    if (order.status !== "paid") throw new Refusal(422, `the order is ${order.status}`);
    await oweRefund(tx, order, "cancellation");
    return giveBack(tx, order, "cancelled");
  });

// The staff waits for the bank's answer. The job only finishes what this request has left.
async function compensate(id, reason, amount) {
  const refund = await transaction(async (tx) => {
    const order = await lockOrder(tx, id);
    if (!["ready", "shipped", "delivered"].includes(order.status)) throw new Refusal(422, `the order is ${order.status}`);
    return oweRefund(tx, order, reason, amount, 10);
  });
  try {
    await sendRefund(refund.id);
  } catch (error) {
    if (bug("refund_forgotten")) await db.all("DELETE FROM refunds WHERE id = $1", refund.id);
    throw error;
  }
  return { refunded: refund.amount };
}

const reschedule = (id, slot) =>
  transaction(async (tx) => {
    const order = await lockOrder(tx, id);
    if (order.slot === slot) return order;
    if (order.status !== "paid") throw new Refusal(422, `the order is ${order.status}`);
    await tx.all("SELECT id FROM slots WHERE id IN ($1, $2) ORDER BY id FOR UPDATE", slot, order.slot);
    await takeSlot(tx, slot);
    await freeSlot(tx, order.slot);
    return tx.one("UPDATE orders SET slot = $2 WHERE id = $1 RETURNING *", id, slot);
  });

const markReady = (id) =>
  transaction(async (tx) => {
    const order = await lockOrder(tx, id);
    if (order.status !== "paid") return order;
    await enqueue(tx, "dispatch", id);
    return setStatus(tx, id, "ready");
  });

// The courier's event may overtake its answer to the booking.
async function deliver(tx, id) {
  const order = await lockOrder(tx, id);
  if (!["ready", "shipped"].includes(order.status)) return;
  await addPoints(tx, order.customer, Math.floor(order.total / 100), `earned with ${id}`);
  await setStatus(tx, id, "delivered");
  await enqueue(tx, "mail", `${id}:delivered`);
}

module.exports = { cancel, compensate, deliver, expire, fetchIntent, findOrder, markReady, pay, place, reschedule, sendRefund, settle };
