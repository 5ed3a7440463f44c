// The database, its queue of jobs, and the cache of product pages.
const { Pool } = require("pg");
const { createClient } = require("redis");
const { Refusal } = require("./web");

const bug = (name) => process.env.BUG === name;

const pool = new Pool({
  connectionString: "postgres://florist@db/postgres",
  max: 6,
  connectionTimeoutMillis: 3000,
  query_timeout: 3000,
});
pool.on("error", (error) => console.log(`idle connection: ${error.message}`));
pool.on("connect", (client) => client.on("error", () => {}));

function queriesOf(client) {
  const all = async (text, ...values) => (await client.query(text, values)).rows;
  return { all, one: async (...query) => (await all(...query))[0] };
}
const db = queriesOf(pool);

// Rows are locked in this order: order, customer, products by name, slots, coupon.
async function transaction(work) {
  const client = await pool.connect();
  let broken = false;
  try {
    await client.query("BEGIN");
    const result = await work(queriesOf(client));
    await client.query("COMMIT");
    return result;
  } catch (error) {
    await client.query("ROLLBACK").catch(() => (broken = !bug("dirty_pool")));
    throw error;
  } finally {
    client.release(broken);
  }
}

const enqueue = (tx, kind, subject, seconds = 0) =>
  tx.all("INSERT INTO jobs (kind, subject, run_at) VALUES ($1, $2, now() + $3 * interval '1s')", kind, subject, seconds);

let connection;
async function redis(...command) {
  if (!connection) {
    const client = createClient({ url: "redis://cache", socket: { reconnectStrategy: () => new Error("no cache") } });
    client.on("error", () => {});
    connection = { client, ready: client.connect() };
  }
  const used = connection;
  let timer;
  try {
    return await Promise.race([
      used.ready.then(() => used.client.sendCommand(command)),
      new Promise((_, reject) => (timer = setTimeout(reject, 1000, new Error("the cache is silent")))),
    ]);
  } catch (error) {
    if (connection === used) {
      connection = undefined;
      used.ready.then(() => used.client.disconnect()).catch(() => {});
    }
    throw error;
  } finally {
    clearTimeout(timer);
  }
}

// A slow writer must not replace a newer page.
const STORE_IF_NEWER = `local old = redis.call('GET', KEYS[1])
if not old or cjson.decode(old).version < tonumber(ARGV[2]) then redis.call('SET', KEYS[1], ARGV[1]) end`;
const storePage = (page) =>
  redis("EVAL", STORE_IF_NEWER, "1", `page:${page.sku}`, JSON.stringify(page), String(page.version));

async function renderPage(sku) {
  const page = await db.one("SELECT sku, price, on_hand - reserved AS available, version FROM products WHERE sku = $1", sku);
  if (!page) throw new Refusal(404, "no such product");
  return page;
}

module.exports = { bug, db, enqueue, redis, renderPage, storePage, transaction };
