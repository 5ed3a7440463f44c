// Sells three seats. A buyer who asks again gets the same answer.
/* global require */
const http = require('http');
const os = require('os');
const redis = require('redis');

const BUY = `if redis.call('SCARD', KEYS[1]) < 3 then redis.call('SADD', KEYS[1], ARGV[1]) end
return redis.call('SISMEMBER', KEYS[1], ARGV[1])`;

const store = redis.createClient({url: 'redis://store'});
store.on('error', (error) => console.log(error.message));  // it connects again by itself

async function answer(path) {
  if (path === '/sold') {
    return String(await store.sCard('seats'));
  }
  return await store.eval(BUY, {keys: ['seats'], arguments: [path]}) ? 'sold' : 'sold out';
}

const server = http.createServer((request, response) => answer(request.url).then(
    (text) => response.end(text), (error) => response.writeHead(503).end(error.message)));
store.connect().then(() => server.listen(8000, () => console.log(Object.keys(os.networkInterfaces()))));
