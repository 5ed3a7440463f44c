// The background worker: it expires, exports, picks, captures, delivers and refunds.
const { bug, sleep } = require('./common');
const db = require('./db');
const orders = require('./orders');
const payments = require('./payments');

const CUT_OFF = "confirmed_at + interval '8 seconds'";

async function expireOrders() {
  const late = await db.all(
    "SELECT id FROM orders WHERE state IN ('unpaid', 'declined') AND pay_by < now()");
  for (const { id } of late) {
    await db.transaction(async (tx) => {
      const order = await orders.lock(tx, id);
      if (orders.isUnpaid(order)) await orders.close(tx, order, 'expired');
    });
  }
}

// Gives the warehouse a pick list for each confirmed order.
const exportOrders = () => db.transaction(async (tx) => {
  const news = bug('export_watermark')
    ? "confirmed_at >= (SELECT up_to FROM exports WHERE name = 'warehouse')"
    : 'id NOT IN (SELECT order_id FROM pick_lists)';
  await tx.run(
    `INSERT INTO pick_lists SELECT id, ${CUT_OFF} FROM orders
     WHERE state = 'confirmed' AND ${news} ON CONFLICT DO NOTHING`);
  await tx.run("UPDATE exports SET up_to = now() - interval '1 second' WHERE name = 'warehouse'");
});

// Spoilt goods are left out, and are not charged.
async function pick(tx, id) {
  const order = await orders.lock(tx, id);
  await tx.run('UPDATE pick_lists SET done = true WHERE order_id = $1', id);
  if (order.state !== 'confirmed') return;
  const missing = await tx.all(
    `UPDATE order_lines l SET missing = true FROM products p
     WHERE order_id = $1 AND p.id = product_id AND spoilt RETURNING quantity * l.price AS cost`,
    id);
  const due = missing.reduce((sum, line) => sum - line.cost, order.total);
  await tx.run("UPDATE orders SET state = 'picked', due = $2 WHERE id = $1", id, due);
  await orders.enqueue(tx, 'collect', id);
}

async function pickOrders() {
  const lists = await db.all('SELECT order_id FROM pick_lists WHERE NOT done AND start_at < now()');
  for (const list of lists) await db.transaction((tx) => pick(tx, list.order_id));
}

async function finishRefunds() {
  const refunds = await db.all(
    "SELECT * FROM refunds WHERE bank_id IS NULL AND made_at < now() - interval '20 seconds'");
  for (const refund of refunds) await payments.sendRefund(refund);
}

// A job may run more than once.
const jobs = {
  release_card: payments.release,

  async collect(id) {
    const picked = await db.one("SELECT * FROM orders WHERE id = $1 AND state = 'picked'", id);
    if (!picked) return;
    const paid = picked.at_door || await payments.capture(picked);
    await db.transaction(async (tx) => {
      const order = await orders.lock(tx, id);
      if (order.state !== 'picked') return;
      if (!paid) {
        await orders.close(tx, order, 'failed');
        return;
      }
      if (order.payment_id) await payments.setState(tx, order.payment_id, 'captured');
      await orders.setState(tx, id, 'paid');
      await orders.enqueue(tx, 'deliver', id, 2);
    });
  },

  deliver: (id) => db.transaction(async (tx) => {
    const order = await orders.lock(tx, id);
    if (order.state === 'delivered' && !bug('points_again')) return;
    await orders.setState(tx, id, 'delivered');
    await orders.addPoints(tx, order, Math.floor(order.due / 100), 'earned');
  }),
};

// A job that is taken is hidden for a while, so it comes back if it fails or the worker dies.
async function runJobs() {
  for (;;) {
    const job = await db.one(
      `UPDATE jobs SET run_at = now() + interval '10 seconds' WHERE id = (
         SELECT id FROM jobs WHERE run_at <= now() ORDER BY run_at LIMIT 1 FOR UPDATE SKIP LOCKED)
       RETURNING *`);
    if (!job) return;
    await jobs[job.kind](job.subject);
    await db.run('DELETE FROM jobs WHERE id = $1', job.id);
  }
}

let stopping = false;
process.on('SIGTERM', () => { stopping = true; });

async function every(seconds, task) {
  while (!stopping) {
    await task().catch((error) => console.log(`${task.name}: ${error.message}`));
    await sleep(seconds);
  }
}

Promise.all([
  every(1, expireOrders), every(2, exportOrders), every(1, pickOrders), every(1, runJobs),
  every(5, finishRefunds),
]).then(() => process.exit(0));
