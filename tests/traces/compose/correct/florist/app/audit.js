// Waits for pending work. Then it compares the books with themselves, the bank, the partners, the pages and the promises.
const { readFileSync } = require("fs");
const { db } = require("./store");
const { accepted, bank, call, insist, sleep } = require("./web");

const get = (url) => insist(async () => accepted(await call("GET", url)));
const list = (path) => insist(async () => accepted(await bank("GET", `${path}?limit=100`)).data);
const rows = (text) => insist(() => db.all(text));
const sum = (items, value) => items.reduce((total, item) => total + value(item), 0);

const problems = [];
function same(what, found, expected) {
  if (found !== expected) problems.push(`${what}: ${found}, expected ${expected}`);
}

const TABLES = ["orders", "order_lines", "products", "supplies", "slots", "coupons", "customers", "point_entries", "refunds", "jobs"];
// One statement, so that all tables are of the same moment.
const readBooks = async () =>
  (await rows(`SELECT ${TABLES.map((name) => `(SELECT coalesce(json_agg(t), '[]') FROM ${name} t) AS ${name}`).join(", ")}`))[0];

async function booksAtRest() {
  for (let tries = 0; ; tries++) {
    const driving = (await get("http://courier:8000/parcels")).filter((parcel) => !parcel.reported);
    const books = await readBooks();
    const parcels = await get("http://courier:8000/parcels");
    const work = driving.length + books.jobs.length + parcels.filter((parcel) => !parcel.reported).length;
    if (!work) return { ...books, parcels };
    if (tries === 60) {
      same("unfinished jobs and parcels", work, 0);
      return { ...books, parcels };
    }
    await sleep(2000);
  }
}

const isLive = (order) => !["expired", "cancelled"].includes(order.status);

async function checkOrders(books) {
  const told = JSON.parse(readFileSync("/told/told.json"));
  const [intents, refunds, mails] = [await list("payment_intents"), await list("refunds"), await get("http://mail:8000/messages")];
  const later = { paid: ["paid"], ready: ["delivered"], shipped: ["delivered"], pending: ["expired"] };
  for (const [id, status] of Object.entries(told.orders)) {
    const found = books.orders.find((order) => order.id === id)?.status;
    if (!(later[status] ?? [status]).includes(found)) problems.push(`order ${id} was said to be ${status}, and is ${found}`);
  }
  for (const order of books.orders) {
    const { id, status, total } = order;
    const goods = sum(books.order_lines.filter((line) => line.order_id === id), (line) => line.quantity * line.price);
    const discount = books.coupons.find((coupon) => coupon.code === order.coupon)?.discount ?? 0;
    same(`total of ${id}`, total, goods - discount - order.points);
    same(`${id} is still pending`, status === "pending", false);
    const paid = intents.filter((intent) => intent.metadata.order === id && intent.status === "succeeded");
    same(`charged for the ${status} order ${id}`, sum(paid, (intent) => intent.amount), ["pending", "expired"].includes(status) ? 0 : total);
    const refunded = sum(refunds.filter((refund) => refund.payment_intent === order.intent), (refund) => refund.amount);
    same(`refunded for the ${status} order ${id}`, refunded, status === "cancelled" ? total : told.refunds[id] ?? 0);
    same(`refunds of ${id} in the books`, sum(books.refunds.filter((refund) => refund.order_id === id), (refund) => refund.amount), refunded);
    same(`parcels of the ${status} order ${id}`, books.parcels.filter((parcel) => parcel.reference === id).length, Number(status === "delivered"));
    same(`mails that ${id} is ${status}`, mails.filter((mail) => mail.subject === `${id}:${status}`).length, 1);
    same(`slot of ${id}`, order.slot, told.slots[id] ?? order.slot);
  }
  for (const intent of intents.filter(({ status }) => status === "succeeded"))
    same(`orders for the payment of ${intent.metadata.order}`, books.orders.filter((order) => order.intent === intent.id).length, 1);
}

async function checkCounts(books) {
  const live = books.orders.filter(isLive);
  for (const { sku, price, on_hand: onHand, reserved } of books.products) {
    const sold = books.order_lines.filter((line) => line.sku === sku && live.some((order) => order.id === line.order_id));
    const supplied = books.supplies.filter((supply) => supply.sku === sku);
    same(`stock of ${sku}`, onHand, sum(supplied, (supply) => supply.quantity) - sum(sold, (line) => line.quantity));
    same(`reserved ${sku}`, reserved, 0);
    same(`${sku} oversold`, onHand < 0, false);
    const page = await get(`http://proxy:8000/products/${sku}`);
    same(`price on the page of ${sku}`, page.price, price);
    same(`stock on the page of ${sku}`, page.available, onHand - reserved);
  }
  for (const { id, booked, capacity } of books.slots) {
    same(`bookings of the slot ${id}`, booked, live.filter((order) => order.slot === id).length);
    same(`the slot ${id} is overbooked`, booked > capacity, false);
  }
  for (const { code, used, max_uses: maxUses } of books.coupons) {
    same(`uses of ${code}`, used, live.filter((order) => order.coupon === code).length);
    same(`${code} is used too often`, used > maxUses, false);
  }
  for (const { id, points } of books.customers) {
    const entries = books.point_entries.filter((entry) => entry.customer === id);
    const change = (order) => (order.status === "delivered" ? Math.floor(order.total / 100) : 0) - order.points;
    const opening = entries.find((entry) => entry.reason === "opening balance").amount;
    same(`points of ${id}`, points, opening + sum(live.filter((order) => order.customer === id), change));
    same(`entries of points of ${id}`, sum(entries, (entry) => entry.amount), points);
  }
}

async function main() {
  const books = await booksAtRest();
  await checkOrders(books);
  await checkCounts(books);
  console.log(problems.length ? problems.join("; ") : `the books of ${books.orders.length} orders are right`);
  process.exit(problems.length ? 1 : 0);
}
main();
