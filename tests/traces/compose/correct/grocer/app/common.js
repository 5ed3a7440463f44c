// What all programs share: the switch for mistakes, and a small HTTP client.
const http = require('http');

const bug = (name) => process.env.BUG === name;
const sleep = (seconds) => new Promise((resolve) => setTimeout(resolve, seconds * 1000));

// An answer that is no accident: the shop says no.
class Refusal extends Error {
  constructor(status, reason) {
    super(reason);
    this.status = status;
  }
}

function request(method, url, headers, text, seconds) {
  return new Promise((resolve, reject) => {
    const all = { ...headers, 'Content-Length': Buffer.byteLength(text) };
    const call = http.request(url, { method, headers: all, agent: false }, async (answer) => {
      try {
        let body = '';
        for await (const piece of answer) body += piece;
        resolve({ status: answer.statusCode, body: JSON.parse(body) });
      } catch {
        reject(new Error(`unreadable answer with status ${answer.statusCode}`));
      }
    });
    const timer = setTimeout(() => call.destroy(new Error('no answer in time')), seconds * 1000);
    call.on('close', () => clearTimeout(timer));
    call.on('error', reject);
    call.end(text);
  });
}

module.exports = { bug, sleep, Refusal, request };
