// The routes of the shop. Logins are left out.
const { createHmac } = require("crypto");
const orders = require("./orders");
const { bug, db, enqueue, redis, renderPage, storePage, transaction } = require("./store");
const { Refusal, serve } = require("./web");

const log = (error) => console.log(error.message);

async function productPage(_, sku) {
  const cached = await redis("GET", `page:${sku}`).catch(log);
  if (cached) return JSON.parse(cached);
  const page = await renderPage(sku);
  // If this write arrives late, the refresh of a later change has already stored a newer version.
  await storePage(page).catch(log);
  return page;
}

const isNewEvent = (tx, id) => tx.one("INSERT INTO events VALUES ($1) ON CONFLICT DO NOTHING RETURNING id", id);

// The worker takes the event a second later, by when the checkout has usually booked the payment.
function bankEvent({ text, body, headers }) {
  const { t, v1 } = Object.fromEntries((headers["stripe-signature"] ?? "").split(",").map((part) => part.split("=")));
  if (v1 !== createHmac("sha256", "whsec_test").update(`${t}.${text}`).digest("hex")) throw new Refusal(400, "wrong signature");
  return transaction(async (tx) => {
    if (await isNewEvent(tx, body.id)) await enqueue(tx, "payment", body.data.object.id, 1);
  });
}

async function courierEvent({ body }) {
  if (bug("event_swallowed")) {
    await transaction((tx) => orders.deliver(tx, body.reference)).catch(log);
    return isNewEvent(db, body.id);
  }
  return transaction(async (tx) => {
    if (await isNewEvent(tx, body.id)) await orders.deliver(tx, body.reference);
  });
}

serve({
  "GET /products/*": productPage,
  "GET /slots": () => db.all("SELECT id, capacity - booked AS free FROM slots ORDER BY id"),
  "GET /customers/*": async (_, id) => ({
    ...(await db.one("SELECT id, points FROM customers WHERE id = $1", id)),
    orders: await db.all("SELECT id, status, total FROM orders WHERE customer = $1 ORDER BY id", id),
  }),
  "PUT /carts/*/lines": ({ body }, cart) =>
    db.one(
      "INSERT INTO cart_lines VALUES ($1, $2, $3) ON CONFLICT (cart, sku) DO UPDATE SET quantity = $3 RETURNING *",
      cart, body.sku, body.quantity),
  "POST /orders": ({ body }) => orders.place(body),
  "GET /orders/*": (_, id) => orders.findOrder(id),
  "POST /orders/*/pay": ({ body }, id) => orders.pay(id, body.card),
  "POST /orders/*/cancel": (_, id) => orders.cancel(id),
  "PUT /orders/*/slot": ({ body }, id) => orders.reschedule(id, body.slot),
  "POST /staff/orders/*/ready": (_, id) => orders.markReady(id),
  "POST /staff/orders/*/refunds": ({ body }, id) => orders.compensate(id, body.reason, body.amount),
  "PUT /staff/prices": ({ body }) =>
    transaction(async (tx) => {
      await tx.all("UPDATE products SET price = $2, version = version + 1 WHERE sku = $1", body.sku, body.price);
      await enqueue(tx, "refresh", body.sku);
    }),
  "POST /staff/supplies": ({ body: { note, sku, quantity } }) =>
    transaction(async (tx) => {
      if (!(await tx.one("INSERT INTO supplies VALUES ($1, $2, $3) ON CONFLICT DO NOTHING RETURNING note", note, sku, quantity))) return;
      await tx.all("UPDATE products SET on_hand = on_hand + $2, version = version + 1 WHERE sku = $1", sku, quantity);
      await enqueue(tx, "refresh", sku);
    }),
  "POST /hooks/bank": bankEvent,
  "POST /hooks/courier": courierEvent,
});
