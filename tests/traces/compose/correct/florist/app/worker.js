// Runs each job at least once. A claim is a lease: it moves the job's time ahead.
const orders = require("./orders");
const { bug, db, renderPage, storePage } = require("./store");
const { accepted, call, sleep } = require("./web");

const handlers = {
  expire: orders.expire,
  refund: orders.sendRefund,
  async payment(id) {
    const intent = await orders.fetchIntent(id);
    if (intent.status === "succeeded") await orders.settle(intent.metadata.order);
  },
  async refresh(sku) {
    const stored = storePage(await renderPage(sku));
    await (bug("refresh_dropped") ? stored.catch((error) => console.log(error.message)) : stored);
  },
  async dispatch(id) {
    const order = await orders.findOrder(id);
    if (order.parcel) return;
    const headers = bug("second_label") ? {} : { "Idempotency-Key": `parcel-${id}` };
    const parcel = accepted(await call("POST", "http://courier:8000/parcels", { reference: id, slot: order.slot }, headers));
    await db.all(
      "UPDATE orders SET parcel = $2, status = CASE status WHEN 'ready' THEN 'shipped' ELSE status END WHERE id = $1",
      id, parcel.id);
  },
  async mail(subject) {
    const order = await orders.findOrder(subject.split(":")[0]);
    accepted(await call("POST", "http://mail:8000/messages", { to: order.customer, subject }, { "Idempotency-Key": subject }));
  },
};

async function run(job) {
  try {
    await handlers[job.kind](job.subject);
    await db.all("DELETE FROM jobs WHERE id = $1", job.id);
  } catch (error) {
    console.log(`${job.kind} ${job.subject}: ${error.message}`);
    await db.all("UPDATE jobs SET run_at = now() + interval '2s' WHERE id = $1", job.id);
  }
}

// No job is planned a minute ahead, so such a time means that the clock was set back.
const claim = () =>
  db.one(
    `UPDATE jobs SET run_at = now() + $1 * interval '1s' WHERE id = (SELECT id FROM jobs
       WHERE run_at <= now() OR run_at > now() + interval '60s' ORDER BY run_at, id LIMIT 1 FOR UPDATE SKIP LOCKED) RETURNING *`,
    Number(process.env.LEASE_SECONDS));

let stopping = false;
process.on("SIGTERM", () => (stopping = true));

async function main() {
  while (!stopping) {
    try {
      const job = await claim();
      await (job ? run(job) : sleep(500));
    } catch (error) {
      console.log(`queue: ${error.message}`);
      await sleep(1000);
    }
  }
  process.exit(0);
}
main();
