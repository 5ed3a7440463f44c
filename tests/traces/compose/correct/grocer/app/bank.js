// The payment provider.
const crypto = require('crypto');
const { request } = require('./common');

async function call(method, path, fields = {}, key = null) {
  const headers = {
    Authorization: 'Bearer sk_test_grocer',
    'Content-Type': 'application/x-www-form-urlencoded',
  };
  if (key) headers['Idempotency-Key'] = key;
  const form = new URLSearchParams(fields).toString();
  const { status, body } = await request(method, `http://bank:12111/v1${path}`, headers, form, 6);
  if (status === 200) return body;
  const error = new Error(`the bank answers ${status}: ${body.error?.message}`);
  throw Object.assign(error, { bankStatus: status, code: body.error?.code });
}

function hasSigned(text, header = '') {
  const parts = Object.fromEntries(header.split(',').map((part) => part.split('=')));
  const hash = crypto.createHmac('sha256', 'whsec_test').update(`${parts.t}.${text}`);
  return parts.v1 === hash.digest('hex');
}

module.exports = {
  get: (path) => call('GET', path),
  post: (path, fields, key) => call('POST', path, fields, key),
  hasSigned,
};
