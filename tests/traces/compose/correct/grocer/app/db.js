// The pool of connections to PostgreSQL.
const { Pool } = require('pg');

const pool = new Pool({
  host: 'db', user: 'grocer', database: 'postgres', max: 6,
  connectionTimeoutMillis: 5000, query_timeout: 10000, idleTimeoutMillis: 60000,
});
// A broken connection shows as the error of its next query.
pool.on('error', () => {});
pool.on('connect', (client) => client.on('error', () => {}));

function queries(target) {
  const all = async (sql, ...values) => (await target.query(sql, values)).rows;
  return { all, one: async (...parts) => (await all(...parts))[0], run: all };
}

async function transaction(work) {
  const client = await pool.connect();
  let broken = true;
  try {
    await client.query('BEGIN');
    const result = await work(queries(client));
    await client.query('COMMIT');
    broken = false;
    return result;
  } catch (error) {
    if (error.status) {
      await client.query('ROLLBACK');
      broken = false;
    }
    throw error;
  } finally {
    client.release(broken);
  }
}

module.exports = { ...queries(pool), transaction };
