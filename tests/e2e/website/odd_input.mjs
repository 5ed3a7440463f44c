// What careless, unlucky and cheeky people send: odd values, old forms, and the same form twice at once.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { after, before, describe, test } from 'node:test';
import { drawproof, freePort, seldom_s, soon, startLottery } from './lottery.mjs';
import { codeOf, password } from './security.mjs';
import { run, unescaped, visitorOf } from './visitor.mjs';

const MARKUP = '<i x="\'">&amp; $& grün 😀 \u202e';
let lottery;
let people = 0;

const start = (name, ...options) => startLottery(`data/odd-${name}`, seldom_s, ['--password-memory', '1', ...options]);
const staff = (...words) => run('staff', ...words, '--data', 'data/odd-input');
const times = (count, make) => Promise.all(Array.from({ length: count }, (_, i) => make(i)));

before(async () => { lottery = await start('input'); });

after(async () => {
  assert.equal(await lottery.stop(), 0);
  const audit = drawproof('audit', 'data/odd-input');
  assert.equal(audit.status, 0, audit.stdout);
});

const visitor = (site = lottery) => visitorOf(site);

async function newUser(site = lottery, secret = password) {
  const user = { ...visitor(site), name: `odd-${++people}` };
  assert.equal((await user.send('/sign-in', '/sign-up', { name: user.name, password: secret })).status, 303);
  return user;
}

async function turnOn(user) {
  const { html } = await user.get('/security');
  const key = html.match(/id="secret">([^<]*)/)[1];
  const salt = html.match(/name="salt" value="(\w+)"/)[1];
  assert.ok((await user.send('/security', '/security/factor', { salt, password, code: codeOf(key) })).good);
  return key;
}

async function newStaff(role) {
  const user = await newUser();
  assert.equal((await staff('role', user.name, role, '--by', 'olga', '--reason', 'hired')).status, 0);
  await turnOn(user);
  const { token } = await user.form('/limits');
  return { ...user, token, act: (deed, fields) => user.post(`/staff/${deed}`, { token, reason: 'he has rung', ...fields }) };
}

async function reserve(user, count) {
  assert.equal((await user.send('/several', '/several', { lucky: count })).said, '');
  return (await user.form('/basket')).purchases.split(' ');
}

async function buy(user) {
  const [id] = await reserve(user, 1);
  assert.ok((await user.send('/basket', '/basket', { card: 'tok_visa' })).good);
  await soon(async () => (await user.read(`purchases/${id}`)).state === 'CONFIRMED');
  return id;
}

// How many of the purchases are paid, once the bank has answered about all.
const paidOf = async (user, ids) => (await soon(async () => {
  const states = await Promise.all(ids.map(async (id) => (await user.read(`purchases/${id}`)).state));
  return !states.includes('CHARGING') && states;
})).filter((state) => state === 'CONFIRMED').length;

const signsIn = async (name, secret, code = '') => (await visitor().send('/sign-in', '/sign-in', { name, password: secret, code })).status === 303;
const newCodes = async (user) => [...(await user.send('/security', '/security/codes', { password })).html.matchAll(/<li><code>([^<]*)/g)].map((found) => found[1]);
const limitOf = async (user) => (await user.read('standing')).standing.limits[0];

// Each test has accounts of its own, and most of its time goes by in waiting for the ledger.
describe('odd input', { concurrency: 8 }, () => {
  test('no odd value in any field of a form is answered as a fault of the server', async () => {
    const sue = await newStaff('manager');
    const user = await newUser();
    const [id] = await reserve(user, 1);
    const { token, draw, version } = await user.form('/several');
    const guest = visitor();
    const stranger = await guest.form('/recover');
    const forms = [
      [guest, '/recover', { ...stranger, name: 'nobody', code: 'x', new_password: password }],
      [user, '/several', { token, key: '', draw, version, numbers: '', lucky: '1' }],
      [user, '/basket', { token, key: '', purchases: 'p0.0', card: 'tok_declined' }],
      [user, `/purchases/${id}/pay`, { token, key: '', card: '' }],
      [user, '/limits', { token, key: '', kind: 'losses', days: '1', amount: '100' }],
      [user, '/breaks', { token, key: '', days: '0', sure: 'on' }],
      [user, '/payouts', { token, key: '', amount: '1', account: 'mine' }],
      [user, '/security/factor', { token, password, salt: 's'.repeat(32), code: '1' }],
      [sue, '/staff/mark', { token: sue.token, q: '', id: 'nobody', mark: 'blocked', value: 'no', reason: 'r' }],
      [sue, '/staff/refund', { token: sue.token, id, reason: 'r' }],
      [sue, '/staff/decide', { token: sue.token, id, reason: 'r' }],
      [sue, '/staff/return', { token: sue.token, id, reason: 'r' }],
      [sue, '/staff/correct', { token: sue.token, id: draw, notice: 'n', reason: 'r' }]];
    const odd = ['', '-9223372036854775809', MARKUP, 'a\r\nb: c\0/../?', Buffer.from([0xff, 0xc3]), 'x'.repeat(70000)];
    const faults = [];
    let keys = 0;
    for (const [who, action, fields] of forms) {
      for (const name of Object.keys(fields).slice(1)) {
        await Promise.all(odd.map(async (value) => {
          const { status, said } = await who.post(action, { ...fields, key: `k${++keys}`, [name]: value }).catch((error) => ({ status: 599, said: String(error.cause ?? error) }));
          if (status >= 500 || /no answer yet|Too much is going on/.test(said)) { faults.push(`${action} ${name}=${JSON.stringify(String(value).slice(0, 20))}: ${status} ${said}`); }
        }));
      }
    }
    for (const value of odd.slice(0, 4)) {
      for (const page of ['/staff?q=', '/staff?q=p1.', '/several?numbers=', '/draws/', '/purchases/']) {
        const { status } = await sue.get(page + encodeURIComponent(value));
        if (status >= 500) { faults.push(`${page}${JSON.stringify(value)}: ${status}`); }
      }
    }
    assert.deepEqual(faults, []);
  });

  // Requests keep coming until the first is answered, so that one meets each step of it.
  test('of those who use one recovery code at once, one gets in, and only his password holds', async () => {
    const user = await newUser();
    const form = await visitor().form('/recover');
    const [code] = await newCodes(user);
    const asked = [];
    for (let first; !first && asked.length < 100;) {
      asked.push(visitor().post('/recover', { ...form, name: user.name, code, new_password: `fine horse ${asked.length}` }));
      first = await Promise.race([asked[0], new Promise((resolve) => setTimeout(resolve, 10))]);
    }
    const answers = await Promise.all(asked);
    const winners = [...answers.keys()].filter((i) => answers[i].good);
    assert.equal(winners.length, 1);
    assert.ok(await signsIn(user.name, `fine horse ${winners[0]}`), 'the password of somebody who was refused has replaced it');
  });

  test('a code of the app lets in one of those who use it at once, also with a space in it', async () => {
    const user = await newUser();
    const code = codeOf(await turnOn(user), 1).replace(/^.../, '$& ');
    assert.equal((await times(6, () => signsIn(user.name, password, code))).filter(Boolean).length, 1);
  });

  test('a recovery code opens no other account, and outlasts a password that is refused', async () => {
    const [user, other] = await times(2, () => newUser());
    const [[code]] = [await newCodes(user), await newCodes(other)];
    const recover = (fields) => visitor().send('/recover', '/recover', { name: user.name, code, new_password: 'another fine horse', ...fields });
    for (const fields of [{ name: other.name }, { code: '' }, { code: '-' }, { new_password: 'short' }]) {
      assert.equal((await recover(fields)).status, 400, JSON.stringify(fields));
    }
    assert.ok((await recover({ name: ` ${user.name.toUpperCase()} `, code: ` ${code.replaceAll('-', ' ')} ` })).good);
  });

  test('every character of a password counts', async () => {
    for (const [right, wrong] of [['fine horse\0one', 'fine horse\0two'], ['fine horse ', 'fine horse'], [`${'😀'.repeat(199)}a`, `${'😀'.repeat(199)}b`]]) {
      const { name } = await newUser(lottery, right);
      assert.deepEqual([await signsIn(name, right), await signsIn(name, wrong)], [true, false]);
    }
  });

  test('two passwords that are not in UTF-8 are not taken for the same', async () => {
    const latin = (text) => Buffer.from(text, 'latin1');
    await visitor().send('/sign-in', '/sign-up', { name: 'latin', password: latin('grüne Gärten') });
    assert.ok(!await signsIn('latin', latin('gröne Gürten')));
  });

  test('the forms of a browser that was signed out from another one do nothing', async () => {
    const user = await newUser();
    const other = visitor();
    await other.send('/sign-in', '/sign-in', { name: user.name, password });
    const form = await other.form('/limits', '/breaks');
    await user.send('/security', '/sign-out-all', {});
    assert.equal((await other.post('/breaks', { ...form, days: 1, sure: 'on' })).status, 403);
    assert.equal((await other.post('/security/password', { ...form, password, new_password: 'another fine horse' })).status, 403);
    assert.ok(await signsIn(user.name, password));
  });

  test('an amount is read as it is meant, or refused', async () => {
    const user = await newUser();
    for (const [amount, cents] of [['9999999999.99', 999999999999], ['1 000', 100000], ['1.000,00', 100000], ['２０', 2000],
      [' 020 ', 2000], ['€20', 2000], ['7,5', 750], ['7.05', 705], ['7.', 700], ['0', 0]]) {
      assert.ok((await user.send('/limits', '/limits', { kind: 'losses', days: 7, amount })).good, amount);
      assert.equal((await limitOf(user)).amount, cents, amount);
    }
    for (const amount of ['1,000', '1.000', '1 00', '$20', '1e3', '-5', '0x10', '1.2.', ' ', '99999999999']) {
      assert.match((await user.send('/limits', '/limits', { kind: 'losses', days: 7, amount })).said, /write the amount/, amount);
    }
  });

  test('a payout of an amount that cannot be read says how to write it', async () => {
    const user = await newUser();
    const { token, key } = await user.form('/limits');
    assert.match((await user.post('/payouts', { token, key, amount: '1,000', account: 'mine' })).said, /amount/);
  });

  test('a limit that is sent again from an old form is not said to hold unless it does', async () => {
    const user = await newUser();
    const old = { ...await user.form('/limits'), kind: 'losses', days: 1, amount: 5 };
    await user.post('/limits', old);
    await user.send('/limits', '/limits', { kind: 'losses', days: 1, amount: 500 });
    const { said } = await user.post('/limits', old);
    assert.ok(!/holds from now on/.test(said) || (await limitOf(user)).next_from_us === 0, 'it will still rise to 500 tomorrow');
  });

  test('payments at the same time do not get past a limit', async () => {
    for (const kind of ['losses', 'deposits']) {
      const user = await newUser();
      await user.send('/limits', '/limits', { kind, days: 1, amount: '7.99' });
      const ids = await reserve(user, 10);
      const { token } = await user.form('/basket');
      await Promise.all(ids.map((id) => user.post(`/purchases/${id}/pay`, { token, key: id, card: 'tok_visa' })));
      assert.equal(await paidOf(user, ids), 3, kind);
    }
  });

  test('the forms for several tickets and for the basket may be sent three times at once', async () => {
    const user = await newUser();
    const order = { ...await user.form('/several'), numbers: '700001,700001;\t700002\r\n', lucky: 2 };
    assert.deepEqual((await times(3, () => user.post('/several', order))).map(({ said }) => said), ['', '', '']);
    const basket = { ...await user.form('/basket'), card: 'tok_visa' };
    assert.equal(basket.purchases.split(' ').length, 5);
    const [later] = (await reserve(user, 1)).filter((id) => !basket.purchases.split(' ').includes(id));
    for (const { good, said } of await times(3, () => user.post('/basket', basket))) { assert.ok(good, said); }
    assert.equal(await paidOf(user, basket.purchases.split(' ')), 5);
    assert.equal((await user.read(`purchases/${later}`)).state, 'HELD');
  });

  test('a basket without tickets is not said to be paid', async () => {
    const user = await newUser();
    assert.equal((await user.post('/basket', { ...await user.form('/limits'), purchases: '', card: 'tok_visa' })).good, null);
  });

  test('a list of numbers is reserved whole or refused, however much room it takes', async () => {
    const user = await newUser();
    const { path } = await user.send('/several', '/several', { numbers: `710001${' '.repeat(200)}710002` });
    assert.equal((await user.read('purchases')).purchases.length, path === '/basket' ? 2 : 0);
  });

  test('a basket that is paid only in part says so', async () => {
    const user = await newUser();
    await user.send('/limits', '/limits', { kind: 'losses', days: 1, amount: 4 });
    const ids = await reserve(user, 3);
    const { said } = await user.send('/basket', '/basket', { card: 'tok_visa' });
    const paid = await paidOf(user, ids);
    assert.ok(paid === 0 || /\b(2|two)\b/i.test(said), `${paid} tickets are paid, and he reads: ${said}`);
  });

  test('nobody pays, gives back or sees the tickets of another, or uses his forms', async () => {
    const [user, other] = await times(2, () => newUser());
    const [id] = await reserve(user, 1);
    const { token } = await other.form('/limits');
    assert.equal((await other.post('/basket', { ...await user.form('/basket'), card: 'tok_visa' })).status, 403);
    assert.ok(!(await other.post('/basket', { token, key: 'a', purchases: id, card: 'tok_visa' })).good);
    await other.post(`/purchases/${id}/cancel`, { token, key: 'b' });
    assert.equal((await other.get(`/purchases/${id}`)).status, 404);
    assert.equal((await user.read(`purchases/${id}`)).state, 'HELD');
  });

  test('a refund that is sent at once by two of the staff is made once, and can be paid out once during a break', async () => {
    const [sue, sam, user] = [await newStaff('support'), await newStaff('support'), await newUser()];
    const id = await buy(user);
    await times(4, (i) => [sue, sam][i % 2].act('refund', { id }));
    assert.equal(await soon(async () => (await user.read('balance')).balance), 200);
    assert.ok((await user.send('/limits', '/breaks', { days: 1, sure: 'on' })).good);
    const forms = await times(3, () => user.form('/payouts'));
    const answers = await times(3, (i) => user.post('/payouts', { ...forms[i], amount: '2,00', account: MARKUP, password }));
    assert.equal(answers.filter(({ good }) => good).length, 1);
  });

  test('staff get nothing for themselves by another spelling, and give no roles', async () => {
    const [sue, friend] = [await newStaff('manager'), await newUser()];
    const id = await buy(sue);
    for (const spelt of [id, id.toUpperCase(), ` ${id}`, id.replace('p', 'p0'), `${id}\0`]) {
      assert.ok(!(await sue.act('refund', { id: spelt })).good, spelt);
    }
    for (const spelt of [sue.name, sue.name.toUpperCase(), `${sue.name} `, `${sue.name}\0`]) {
      await sue.act('mark', { id: spelt, mark: 'verified', value: 'yes' });
    }
    assert.equal((await sue.read('standing')).standing.verified, '');
    assert.ok(!(await sue.act('mark', { id: friend.name, mark: 'role', value: 'manager' })).good);
    assert.ok(!(await sue.act('rule', { id: 'day_s', value: 'yes' })).good);
    await staff('role', sue.name, 'none', '--by', 'olga', '--reason', 'has left');
    assert.ok(!(await sue.act('mark', { id: friend.name, mark: 'blocked', value: 'yes' })).good);
  });

  test('staff cannot confirm the age of an account that nobody has made yet', async () => {
    const sue = await newStaff('support');
    await sue.act('mark', { id: 'not-yet', mark: 'verified', value: 'yes' });
    const user = visitor();
    await user.send('/sign-in', '/sign-up', { name: 'not-yet', password });
    assert.equal((await user.read('standing')).standing.verified, '');
  });

  test('spaces are no reason', async () => {
    const [sue, user] = [await newStaff('support'), await newUser()];
    const { good } = await sue.act('mark', { id: user.name, mark: 'blocked', value: 'yes', reason: '  ' });
    const { status } = await staff('blocked', user.name, 'yes', '--by', ' ', '--reason', ' ');
    assert.deepEqual({ page: Boolean(good), command: status === 0 }, { page: false, command: false });
  });

  test('the command finds an account by its name as the owner types it', async () => {
    const user = await newUser();
    const { status, stderr } = await staff('verified', user.name.toUpperCase(), 'yes', '--by', 'idcheck', '--reason', 'passport');
    assert.equal(status, 0, stderr);
    assert.equal((await user.read('standing')).standing.verified, 'yes');
  });

  test('a text that is shown again is the text that was typed, and no markup', async () => {
    const [sue, user] = [await newStaff('support'), await newUser()];
    assert.ok((await sue.act('mark', { id: user.name, mark: 'blocked', value: 'yes', reason: MARKUP })).good);
    assert.equal((await staff('verified', user.name, 'yes', '--by', MARKUP, '--reason', 'passport')).status, 0);
    for (const { html } of [await sue.get(`/staff?q=${user.name}`), await sue.get(`/staff?q=${encodeURIComponent(MARKUP)}`),
      await user.get(`/several?numbers=${encodeURIComponent(MARKUP)}`), await visitor().send('/recover', '/recover', { name: MARKUP }),
      await visitor().send('/sign-in', '/sign-up', { name: MARKUP, numbers: '"><i x' })]) {
      assert.ok(unescaped(html).includes(MARKUP) && !html.includes('<i x'), html);
    }
  });

  test('a blocked customer cannot read what staff have noted about him', async () => {
    const user = await newUser();
    await staff('blocked', user.name, 'yes', '--by', 'olga', '--reason', 'suspected of laundering');
    assert.doesNotMatch((await user.get('/v1/standing?level=linear')).html, /olga|laundering/);
  });

  test('a shop file that cannot be used is refused by its name', async () => {
    const files = { empty: '', word: Buffer.from('\ufeff{"run_by": "Tom"}', 'utf16le'), latin: Buffer.from('{"run_by": "Müller"}', 'latin1'),
      comma: '{"run_by": "Tom",}', quotes: '{“run_by”: “Tom”}', license: '{"license": "1"}', age: '{"least_age": "18"}',
      number: '{"licence": 1234}', vast: '{"least_age": 1e999}', list: '[]', deep: `{"help": ${'['.repeat(8000)}${']'.repeat(8000)}}` };
    for (const [name, text] of Object.entries(files)) { writeFileSync(`data/odd-${name}.json`, text); }
    for (const file of [...Object.keys(files).map((name) => `data/odd-${name}.json`), 'data/odd-missing.json', 'data/odd-input']) {
      const { status, stderr } = await run('serve', '--data', 'data/odd-refused', '--listen', `127.0.0.1:${await freePort()}`, '--shop', file);
      assert.ok(status > 0 && stderr.includes(file), `${file}: ${status} ${stderr}`);
    }
  });

  test('a shop file is read again on SIGHUP, and all its texts are shown as they are written', async () => {
    const write = (run_by) => writeFileSync('data/odd-shop.json', JSON.stringify({ run_by, address: MARKUP, contact: MARKUP, licence: MARKUP, help: MARKUP }));
    write('Tom');
    const own = await start('shop', '--shop', 'data/odd-shop.json');
    try {
      write('Jerry');
      own.signal('SIGHUP');
      const html = await soon(async () => (await visitor(own).get('/rules')).html.match(/[^]*Run by Jerry[^]*/)?.[0]);
      assert.equal(unescaped(html).split(MARKUP).length - 1, 6);
      assert.ok(!html.includes('<i x'));
    } finally {
      await own.stop();
    }
  });

  test('pounds do not become euros when a lottery is started again without its currency', async () => {
    const first = await start('pounds', '--currency', 'gbp');
    await buy(await newUser(first)).finally(first.stop);
    const again = await start('pounds').catch(() => null);  // it may also refuse to start
    const html = again ? (await visitor(again).get('/rules').finally(again.stop)).html : '£2.00';
    assert.equal(html.match(/.2\.00/)[0], '£2.00');
  });
});
