// Redis. The shop goes on without it if it is slow or away.
const crypto = require('crypto');
const { createClient } = require('redis');
const { Refusal } = require('./common');

const redis = createClient({
  socket: { host: 'cache', reconnectStrategy: () => 1000 }, disableOfflineQueue: true,
});
redis.on('error', () => {});
redis.connect().catch(() => {});

// Gives undefined if Redis has not answered.
function ask(...command) {
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, 1000);
    redis.sendCommand(command.map(String))
      .then(resolve, () => resolve()).finally(() => clearTimeout(timer));
  });
}

async function remember(key, seconds, load) {
  const text = await ask('GET', key);
  if (text) return JSON.parse(text);
  const value = await load();
  if (value) await ask('SETEX', key, seconds, JSON.stringify(value));
  return value;
}

const UNLOCK = "if redis.call('GET', KEYS[1]) == ARGV[1] then redis.call('DEL', KEYS[1]) end";

async function locked(key, work) {
  const owner = crypto.randomUUID();
  if (await ask('SET', key, owner, 'NX', 'EX', 10) === null) throw new Refusal(503, 'busy');
  try {
    return await work();
  } finally {
    await ask('EVAL', UNLOCK, 1, key, owner);
  }
}

module.exports = { remember, locked, forget: (key) => ask('DEL', key) };
