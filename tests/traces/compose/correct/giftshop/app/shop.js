// The web server. 200: done; 402: declined; 409: refused; 503: ask again.
const crypto = require('crypto');
const http = require('http');
const { bug, sql, readBody, bank } = require('./common');
const { isOpen, withJobs, settle, handleEvent } = require('./orders');

const SECONDS_TO_PAY = 15;

class Refusal extends Error {}

async function discountOf(tx, code) {
  if (!code) return 0;
  const [coupon] = await tx(`SELECT * FROM coupons WHERE code = $1 ${bug('coupon_race') ? '' : 'FOR UPDATE'}`, code);
  const uses = await tx("SELECT FROM orders WHERE coupon = $1 AND status <> 'cancelled'", code);
  if (!coupon || uses.length >= coupon.max_uses) throw new Refusal('coupon not valid');
  return coupon.discount;
}

const orderFor = ({ cart, product, coupon }) => withJobs(async (tx, addJob) => {
  await tx('SELECT pg_advisory_xact_lock(hashtext($1))', cart);
  const [earlier] = await tx('SELECT * FROM orders WHERE cart = $1 ORDER BY id DESC', cart);
  if (earlier && (isOpen(earlier) || !bug('second_order'))) return earlier;
  const discount = await discountOf(tx, coupon);
  const [item] = await tx('UPDATE products SET held = held + 1 WHERE name = $1 AND held < stock RETURNING *', product);
  if (!item) throw new Refusal('sold out');
  const [order] = await tx(
    "INSERT INTO orders (cart, product, coupon, amount, status) VALUES ($1, $2, $3, $4, 'pending') RETURNING *",
    cart, product, coupon, item.price - discount);
  await addJob('expire', order.id, SECONDS_TO_PAY);
  return order;
});

// An order has one intent, which is stored before it is confirmed. So it cannot be paid twice.
async function intentFor(order) {
  if (order.intent) return order.intent;
  const form = { amount: order.amount, currency: 'eur', 'metadata[order]': order.id };
  const intent = await bank('POST', 'payment_intents', form);
  const [stored] = await sql(
    "UPDATE orders SET intent = coalesce(intent, $2) WHERE id = $1 AND status <> 'cancelled' RETURNING intent",
    order.id, intent.id);
  if (!stored) throw new Refusal('order expired');
  return stored.intent;
}

async function checkout(body) {
  const form = JSON.parse(body);
  const order = await orderFor(form);
  if (order.status === 'cancelled') throw new Refusal('order expired');
  if (!isOpen(order)) return [200, { order: order.id }];
  const path = `payment_intents/${await intentFor(order)}`;
  let intent;
  try {
    intent = await bank('POST', `${path}/confirm`, { payment_method: form.method });
  } catch (error) {
    if (error.status === 402) return [402, { error: 'declined' }];
    if (error.status !== 400) throw error;
    intent = await bank('GET', path);  // it may be confirmed or cancelled already
  }
  if (intent.status === 'succeeded') await settle(order.id);
  else if (intent.status === 'processing') {
    await sql("UPDATE orders SET status = 'on_hold' WHERE id = $1 AND status = 'pending'", order.id);
  } else if (intent.status === 'canceled') throw new Refusal('order expired');
  else throw new Error(`the intent is in state ${intent.status}`);
  return [200, { order: order.id }];
}

// Who has paid for gift wrapping and does not want it gets that part back, once.
const unwrap = body => withJobs(async (tx, addJob) => {
  const [order] = await tx("SELECT * FROM orders WHERE id = $1 AND status IN ('paid', 'shipped')",
    JSON.parse(body).order);
  if (!order) throw new Refusal('order not paid');
  const [refund] = await tx(
    'INSERT INTO refunds (order_id, amount, rma, round) VALUES ($1, 300, $2, 1) ON CONFLICT DO NOTHING RETURNING id',
    order.id, `wrapping-${order.id}`);
  if (refund) await addJob('refund', refund.id);
  return [200, {}];
});

async function webhook(body, headers) {
  const { t, v1 } = Object.fromEntries((headers['stripe-signature'] ?? '').split(',').map(part => part.split('=')));
  if (v1 !== crypto.createHmac('sha256', 'whsec_test').update(`${t}.${body}`).digest('hex')) return [400, {}];
  await handleEvent(JSON.parse(body));
  return [200, {}];
}

const routes = { 'POST /checkout': checkout, 'POST /refunds': unwrap, 'POST /events': webhook };

http.createServer(async (request, response) => {
  const route = routes[`${request.method} ${request.url}`] ?? (() => [404, {}]);
  const [status, answer] = await readBody(request).then(body => route(body, request.headers)).catch(error => {
    console.log(`${request.url}: ${error.message}`);
    return [error instanceof Refusal ? 409 : 503, { error: error.message }];
  });
  response.writeHead(status, { 'Content-Type': 'application/json' }).end(JSON.stringify(answer));
}).listen(8000);
