// Requests that no browser sends: broken ones, endless ones, and connections that say nothing.
import { connect } from 'node:net';

const requests = [
  'GET / HTTP/1.1\r\nHost: x\r\nCookie: session=a.1.b; visit=~~\r\n\r\n',
  'POST /sign-up HTTP/1.1\r\nHost: x\r\nContent-Length: 30\r\n\r\nname=ada&password=12345678&t=1',
  'POST /v1/holds HTTP/1.1\r\nHost: x\r\nIdempotency-Key: k\r\nx-user: eve\r\nContent-Length: 2\r\n\r\n{}',
  'GET /v1/live HTTP/1.1\r\nHost: x\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n' +
    'Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\nSec-WebSocket-Version: 13\r\n\r\n',
  'GET /v1/results/six-5?level=linear HTTP/1.1\r\nHost: x\r\nx-watermark: 99999999999999999999.aa\r\n\r\n',
];

// The same numbers in each run (a linear congruential generator).
let state = 1;
function below(bound) {
  state = (state * 1103515245 + 12345) % 2147483648;
  return Math.floor(state / 65536) % bound;
}

function mutated(text) {
  let bytes = Buffer.from(text, 'latin1');
  for (let changes = below(6); changes > 0; --changes) {
    const at = below(bytes.length);
    const more = Buffer.from(Array.from({ length: below(9) }, () => below(256)));
    const rest = bytes.subarray(at + (below(2) ? below(9) : 0));
    bytes = Buffer.concat([bytes.subarray(0, at), below(2) ? more : Buffer.alloc(0), rest]);
    if (bytes.length === 0) { return Buffer.from('x'); }
  }
  return bytes;
}

// Resolves when the server has answered or closed, or has nothing to say for a moment.
function send(port, bytes) {
  return new Promise((resolve) => {
    const socket = connect(port, '127.0.0.1', () => socket.write(bytes));
    socket.setTimeout(100, () => socket.destroy());
    socket.on('data', () => socket.destroy());
    socket.on('error', () => {});
    socket.on('close', resolve);
  });
}

// Sends so many broken requests, while `silent` connections have begun one and go no further.
export async function disturb(url, count, silent) {
  const port = Number(new URL(url).port);
  const waiting = Array.from({ length: silent }, () => {
    const socket = connect(port, '127.0.0.1', () => socket.write('GET / HT'));
    return socket.on('error', () => {});
  });
  for (let sent = 0; sent < count; sent += 50) {
    await Promise.all(Array.from({ length: 50 }, () => send(port, mutated(requests[below(requests.length)]))));
  }
  await send(port, `GET / HTTP/1.1\r\na: ${'b'.repeat(5000000)}`);
  return () => waiting.forEach((socket) => socket.destroy());
}
