// The database, the bank and HTTP, for all programs.
const http = require('http');
const { Pool } = require('pg');
const { setTimeout: sleep } = require('timers/promises');

const bug = name => process.env.BUG === name;

const pool = new Pool({
  host: 'db', user: 'shop', database: 'postgres', connectionTimeoutMillis: 3000, query_timeout: 4000,
});
pool.on('error', () => {});  // a broken connection fails its query, or leaves the pool
pool.on('connect', client => client.on('error', () => {}));

const rowsFrom = client => async (text, ...values) => (await client.query(text, values)).rows;
const sql = rowsFrom(pool);

async function transaction(work) {
  const client = await pool.connect();
  try {
    await client.query('BEGIN');
    const result = await work(rowsFrom(client));
    await client.query('COMMIT');
    client.release();
    return result;
  } catch (error) {
    client.release(true);  // closing the connection rolls back
    throw error;
  }
}

async function readBody(stream) {
  const chunks = [];
  for await (const chunk of stream) chunks.push(chunk);
  return Buffer.concat(chunks).toString();
}

async function request(method, url, headers, body, timeout) {
  const answer = await new Promise((resolve, reject) => {
    const options = { method, headers, agent: false, signal: AbortSignal.timeout(timeout) };
    http.request(url, options, resolve).on('error', reject).end(body);
  });
  return { status: answer.statusCode, body: JSON.parse(await readBody(answer)) };
}

// Throws unless the bank says 200. The error has the bank's answer, if there is one.
async function bank(method, path, form = {}, key) {
  const headers = { Authorization: 'Bearer sk_test_1', 'Content-Type': 'application/x-www-form-urlencoded' };
  if (key) headers['Idempotency-Key'] = key;
  const answer = await request(method, `http://bank:12111/v1/${path}`, headers, `${new URLSearchParams(form)}`, 4000);
  if (answer.status === 200) return answer.body;
  throw Object.assign(new Error(`the bank says ${answer.status} to ${method} ${path}`), answer);
}

async function bankList(path, filter = {}) {
  const page = await bank('GET', `${path}?${new URLSearchParams({ limit: 100, ...filter })}`);
  if (!page.has_more) return page.data;
  return page.data.concat(await bankList(path, { ...filter, starting_after: page.data.at(-1).id }));
}

module.exports = { bug, sleep, sql, transaction, readBody, request, bank, bankList };
