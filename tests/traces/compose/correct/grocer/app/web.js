// An app server.
const crypto = require('crypto');
const http = require('http');
const { Refusal } = require('./common');
const bank = require('./bank');
const cache = require('./cache');
const db = require('./db');
const orders = require('./orders');
const payments = require('./payments');
const slots = require('./slots');

function found(row) {
  if (!row) throw new Refusal(404, 'not found');
  return row;
}

const ownBasket = async (id, customer) =>
  found(await db.one('SELECT * FROM baskets WHERE id = $1 AND customer_id = $2', id, customer));
const ownOrder = async (id, customer) =>
  found(await db.one('SELECT * FROM orders WHERE id = $1 AND customer_id = $2', id, customer));

async function showOrder(id, customer) {
  const { state, total } = await ownOrder(id, customer);
  return { id, state, total, booking: await slots.activeBooking(db, id) };
}

const openRoutes = {
  'POST /sessions': async ({ body }) => found(await db.one(
    'INSERT INTO sessions SELECT $1, id FROM customers WHERE name = $2 RETURNING token',
    crypto.randomUUID(), body.name)),

  'GET /products': () => cache.remember('products', 5, () =>
    db.all('SELECT id, name, price, stock FROM products ORDER BY id')),

  'GET /slots': () => cache.remember('slots', 2, slots.list),

  'POST /webhooks': async ({ body, text, headers }) => {
    if (!bank.hasSigned(text, headers['stripe-signature'])) throw new Refusal(400, 'not signed');
    await payments.onEvent(body);
  },
};

const customerRoutes = {
  'GET /account': ({ customer }) =>
    db.one('SELECT name, points FROM customers WHERE id = $1', customer),

  'POST /baskets': ({ customer }) => db.one(
    `INSERT INTO baskets (customer_id) VALUES ($1) ON CONFLICT (customer_id) WHERE order_id IS NULL
     DO UPDATE SET customer_id = $1 RETURNING id`, customer),

  'GET /baskets/N': async ({ ids: [id], customer }) =>
    orders.basketLines(db, (await ownBasket(id, customer)).id),

  'PUT /baskets/N/lines/N': ({ ids: [id, product], customer, body }) =>
    db.transaction(async (tx) => {
      found(await tx.one(
        `UPDATE baskets SET revision = revision + 1
         WHERE id = $1 AND customer_id = $2 RETURNING id`,
        id, customer));
      await tx.run(
        `INSERT INTO basket_lines VALUES ($1, $2, $3) ON CONFLICT (basket_id, product_id)
         DO UPDATE SET quantity = $3`, id, product, body.quantity);
    }),

  'POST /slots/N/hold': async ({ ids: [id], customer }) => {
    const hold = await slots.hold(id, customer);
    await cache.forget('slots');
    return hold;
  },

  'POST /baskets/N/checkout': async ({ ids: [id], customer, body }) => {
    const basket = await ownBasket(id, customer);
    const orderId = await cache.locked(`checkout:${id}`, () => orders.checkOut(basket, body));
    return showOrder(orderId, customer);
  },

  'GET /orders/N': ({ ids: [id], customer }) => showOrder(id, customer),

  'POST /orders/N/pay': async ({ ids: [id], customer, body }) => {
    await ownOrder(id, customer);
    await payments.pay(id, body.card);
    return showOrder(id, customer);
  },

  'POST /orders/N/cancel': async ({ ids: [id], customer }) => {
    await ownOrder(id, customer);
    await orders.cancel(id);
    await cache.forget('slots');
  },

  'POST /orders/N/claims': async ({ ids: [id], customer, body }) =>
    payments.claim(await ownOrder(id, customer), body.product),

  'POST /bookings/N/move': async ({ ids: [id], customer, body }) => {
    const booking = await slots.move(id, body.slot, customer);
    await cache.forget('slots');
    return booking;
  },
};

async function signedIn({ authorization = '' }) {
  const token = authorization.replace('Bearer ', '');
  const session = await cache.remember(`session:${token}`, 600, () =>
    db.one('SELECT customer_id FROM sessions WHERE token = $1', token));
  if (!session) throw new Refusal(401, 'not signed in');
  return session.customer_id;
}

async function serve(request) {
  let text = '';
  for await (const piece of request) text += piece;
  const { method, url, headers } = request;
  const route = `${method} ${url.replace(/\d+/g, 'N')}`;
  const ids = (url.match(/\d+/g) ?? []).map(Number);
  const call = { ids, text, headers, body: JSON.parse(text || '{}') };
  if (openRoutes[route]) return openRoutes[route](call);
  return found(customerRoutes[route])({ ...call, customer: await signedIn(headers) });
}

const server = http.createServer(async (request, response) => {
  let body;
  try {
    body = await serve(request) ?? {};
  } catch (error) {
    if (!error.status) console.log(`${request.method} ${request.url}: ${error.message}`);
    response.statusCode = error.status ?? 500;
    body = { error: error.status ? error.message : 'please try again' };
  }
  response.setHeader('Content-Type', 'application/json');
  response.end(JSON.stringify(body));
});
server.listen(8080);
process.on('SIGTERM', () => server.close(() => process.exit(0)));
