// What payments and the bank's events do to orders.
// An order is open (pending, failed, or on_hold for a bank debit), and then either paid and shipped, or cancelled.
const { bug, sql, transaction } = require('./common');

const isOpen = order => ['pending', 'failed', 'on_hold'].includes(order.status);

const enqueue = (tx, kind, subject, seconds = 0) =>
  tx("INSERT INTO jobs (kind, subject, run_at) VALUES ($1, $2, now() + $3 * interval '1s')", kind, subject, seconds);

// Like transaction(), and the work may ask for jobs.
async function withJobs(work) {
  const later = [];
  const result = await transaction(tx =>
    work(tx, (...job) => (bug('enqueue_after_commit') ? later.push(job) : enqueue(tx, ...job))));
  for (const job of later) await enqueue(sql, ...job);
  return result;
}

async function markPaid(tx, addJob, id) {
  const [order] = await tx(`SELECT * FROM orders WHERE id = $1 ${bug('settle_race') ? '' : 'FOR UPDATE'}`, id);
  if (!isOpen(order)) return;
  await tx("UPDATE orders SET status = 'paid' WHERE id = $1", id);
  await tx('UPDATE products SET stock = stock - 1, held = held - 1 WHERE name = $1', order.product);
  await addJob('ship', id);
}

const settle = id => withJobs((tx, addJob) => markPaid(tx, addJob, id));

const handlers = {
  'payment_intent.succeeded': (tx, addJob, intent) => markPaid(tx, addJob, intent.metadata.order),

  'payment_intent.payment_failed': (tx, addJob, intent) => {
    const guard = bug('late_failure') ? '' : "AND status IN ('pending', 'on_hold')";
    return tx(`UPDATE orders SET status = 'failed' WHERE id = $1 ${guard}`, intent.metadata.order);
  },

  // Books the refunds that staff make in the bank's dashboard. The shop's own are booked already.
  'refund.created': async (tx, addJob, refund) => {
    const known = bug('refund_echo')
      ? await tx('SELECT FROM refunds WHERE bank_id = $1', refund.id)
      : await tx('SELECT FROM refunds WHERE rma = $1', refund.metadata.rma);
    if (known.length) return;
    await tx('INSERT INTO refunds (order_id, amount, bank_id) SELECT id, $1, $2 FROM orders WHERE intent = $3',
      refund.amount, refund.id, refund.payment_intent);
  },
};

async function handleEvent(event) {
  const handler = handlers[event.type];
  if (!handler) return;
  const isNew = async tx =>
    (await tx('INSERT INTO events VALUES ($1) ON CONFLICT DO NOTHING RETURNING id', event.id)).length > 0;
  if (bug('event_seen_early')) {
    if (await isNew(sql)) await withJobs((tx, addJob) => handler(tx, addJob, event.data.object));
    return;
  }
  await withJobs(async (tx, addJob) => {
    if (await isNew(tx)) await handler(tx, addJob, event.data.object);
  });
}

module.exports = { isOpen, withJobs, settle, handleEvent };
