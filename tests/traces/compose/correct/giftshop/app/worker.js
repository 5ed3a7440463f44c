// Runs the jobs, each at least once, and fetches the events whose webhooks have not come.
const { randomUUID } = require('crypto');
const { bug, sleep, sql, transaction, bank, bankList } = require('./common');
const { isOpen, settle, handleEvent } = require('./orders');

const ship = id => transaction(async tx => {
  const paid = await tx("UPDATE orders SET status = 'shipped' WHERE id = $1 AND status = 'paid' RETURNING id", id);
  if (paid.length) await tx('INSERT INTO shipments (order_id) VALUES ($1)', id);
});

// Cancels an order that is not paid in time, which frees its goods and its coupon.
async function expire(id) {
  const [order] = await sql('SELECT * FROM orders WHERE id = $1', id);
  if (!isOpen(order)) return;
  if (order.status === 'on_hold') throw new Error('an event will tell how the debit ends');
  if (order.intent && !bug('blind_expiry')) {
    const { status } = await bank('GET', `payment_intents/${order.intent}`);
    if (status === 'succeeded') return settle(id);
    if (status !== 'canceled') await bank('POST', `payment_intents/${order.intent}/cancel`);
  }
  await transaction(async tx => {
    const cancelled = await tx(`UPDATE orders SET status = 'cancelled'
      WHERE id = $1 AND status = $2 AND intent IS NOT DISTINCT FROM $3 RETURNING id`, id, order.status, order.intent);
    if (!cancelled.length) throw new Error('the order has changed');
    await tx('UPDATE products SET held = held - 1 WHERE name = $1', order.product);
  });
}

// The bank repeats a 500 under its key, whether or not it has paid. Only then does a new round begin, with a new key.
// The bank may still carry out the failed request, so that round waits for 20 s.
async function sendOnce({ id, rma, round, intent, must_wait }, form) {
  const earlier = (await bankList('refunds', { payment_intent: intent })).find(other => other.metadata.rma === rma);
  if (earlier) return earlier;
  if (must_wait) throw new Error('the result of the last round is not known yet');
  try {
    return await bank('POST', 'refunds', form, `${rma}-${round}`);
  } catch (error) {
    if (error.status === 500) {
      await sql(`UPDATE refunds SET round = $2 + 1, round_begins = now() + interval '20s'
        WHERE id = $1 AND round = $2`, id, round);
    }
    throw error;
  }
}

async function refund(id) {
  const [row] = await sql(`SELECT r.*, intent, round_begins > now() AS must_wait
    FROM refunds r JOIN orders o ON o.id = order_id WHERE r.id = $1`, id);
  if (row.bank_id) return;
  const form = { payment_intent: row.intent, amount: row.amount, 'metadata[rma]': row.rma };
  const made = await (bug('refund_new_key') ? bank('POST', 'refunds', form, randomUUID()) : sendOnce(row, form));
  await sql('UPDATE refunds SET bank_id = $2 WHERE id = $1', id, made.id);
}

async function runJobs() {
  const abandoned = bug('stuck_job') ? 'false' : "taken_at < now() - interval '10s'";
  for (;;) {
    const [job] = await sql(`UPDATE jobs SET taken_at = now() WHERE id = (
      SELECT id FROM jobs WHERE run_at <= now() AND (taken_at IS NULL OR ${abandoned})
      ORDER BY run_at LIMIT 1 FOR UPDATE SKIP LOCKED) RETURNING *`);
    if (!job) return;
    try {
      await { ship, expire, refund }[job.kind](job.subject);
      await sql('DELETE FROM jobs WHERE id = $1', job.id);
    } catch (error) {
      console.log(`${job.kind} ${job.subject}: ${error.message}`);
      await sql("UPDATE jobs SET taken_at = NULL, run_at = now() + interval '2s' WHERE id = $1", job.id);
    }
  }
}

async function catchUp() {
  const seen = new Set((await sql('SELECT id FROM events')).map(row => row.id));
  for (const event of (await bankList('events')).reverse()) {
    if (!seen.has(event.id)) await handleEvent(event);
  }
}

async function every(milliseconds, work) {
  for (;;) {
    await sleep(milliseconds);
    await work().catch(error => console.log(`${work.name}: ${error.message}`));
  }
}

every(1000, runJobs);
every(20000, catchUp);
