// Folders that are empty, and backups that are restored. tests/e2e/release/mishaps does both at random moments.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { describe, test } from 'node:test';
import { freePort, seldom_s, soon, startBank, startLottery } from './lottery.mjs';
import { password } from './security.mjs';
import { customerOf, run, signed, succeed, visitorOf } from './visitor.mjs';

const readiness = (site) => fetch(`${site.url}/readyz`).then((answer) => answer.status, () => 0);
const confirm = (data) => run('payments', 'confirm-restore', '--data', data, ...signed);
const give = (data, amount) => succeed('payments', 'correct', `case-${amount}`, '--customer', 'ada', '--amount', amount, '--data', data, ...signed);

async function start(t, data, ...options) {
  const lottery = await startLottery(data, seldom_s, ['--password-memory', '1', ...options]);
  t.after(() => lottery.signal('SIGKILL'));
  return lottery;
}

async function providerOptions(t, name, ...more) {
  const bank = await startBank(['--day', '1', '--funds', '100000000', '--report', '--data', `data/${name}-provider`, ...more]);
  t.after(async () => assert.equal((await bank.stop()).code, 0));
  writeFileSync(`data/${name}-keys`, 'sk_test_1\nwhsec_test\n');
  return { bank, options: ['--payments', bank.url, '--payments-key-file', `data/${name}-keys`, '--reconcile-every', '1'] };
}

// Ada has 5.00 in the backup, and gets them paid out after it.
async function loseAPayout(t, name, card, ...options) {
  const lottery = await start(t, `data/${name}`, ...options);
  const ada = await customerOf(lottery, 'ada');
  await ada.buy(card);
  await give(`data/${name}`, '5.00');
  await succeed('backup', `data/${name}-backup`, '--data', `data/${name}`);
  await ada.buy(card);
  await ada.withdraw('5.00');
  await ada.awaitWords('to acct_1</span>');
  await lottery.stop();
}

describe('a restore', { concurrency: true }, () => {
  test('takes a later payout from the balance, and sells when it is confirmed', async (t) => {
    await loseAPayout(t, 'paid', 'tok_visa');
    assert.match(await succeed('restore', 'data/paid-backup', '--data', 'data/paid-again', '--remains', 'data/paid'), /1 payout of together 5\.00: debited/);
    const lottery = await start(t, 'data/paid-again');
    const ada = await customerOf(lottery, 'ada');
    assert.deepEqual([await ada.balance(), await readiness(lottery), (await ada.reserve('111111')).error], [0, 503, 'restored']);
    assert.match((await ada.get('/account')).html, /Earlier payout/);
    assert.match((await ada.get('/')).html, /Sales are stopped/);
    assert.equal((await confirm('data/paid-again')).status, 0);
    assert.equal((await ada.order('payouts', { amount: 500, account: 'acct_1', password })).status, 402);
    await ada.buy();
    await lottery.stop();
    assert.match(await succeed('audit', 'data/paid-again'), /1 settlement .* 1 correction/);
  });

  test('with nothing but the bank waits until staff say whose a payout was', async (t) => {
    await loseAPayout(t, 'bare', 'tok_visa');
    renameSync('data/bare/bank', 'data/bare-bank');
    const report = await succeed('restore', 'data/bare-backup', '--data', 'data/bare-again', '--bank', 'data/bare-bank');
    assert.match(report, /Also lost: .*passwords.*self-exclusions/);
    const lottery = await start(t, 'data/bare-again');
    const ada = await customerOf(lottery, 'ada');
    assert.match((await ada.withdraw('5.00')).said, /payouts wait/);
    assert.match((await confirm('data/bare-again')).stderr, /Settle each of them first/);
    await succeed('payments', 'settle', report.match(/payments settle (\S+)/)[1], '--customer', 'Ada', '--data', 'data/bare-again', ...signed);
    assert.equal((await confirm('data/bare-again')).status, 0);
    assert.equal(await ada.balance(), 0);
  });

  test('with a provider refunds lost tickets and books lost payouts', async (t) => {
    const { bank, options } = await providerOptions(t, 'stripe');
    await loseAPayout(t, 'stripe', 'pm_card_visa', ...options);
    await succeed('restore', 'data/stripe-backup', '--data', 'data/stripe-again');
    const lottery = await start(t, 'data/stripe-again', ...options);
    const ada = await customerOf(lottery, 'ada');
    assert.match((await confirm('data/stripe-again')).stdout, /1 payout taken from balances, 1 charge refunded/);
    assert.equal(await ada.balance(), 0);
    const refunds = await (await fetch(`${bank.url}/v1/refunds`, { headers: { authorization: 'Bearer sk_test_1' } })).json();
    assert.equal(refunds.data.length, 1);
    await lottery.stop();
    assert.equal((await run('audit', 'data/stripe-again')).status, 6);  // the provider's records are not named
  });

  test('is not confirmed beside the original, although that sells nothing meanwhile', async (t) => {
    const port = await freePort();
    const { bank, options } = await providerOptions(t, 'trial', '--events', `http://127.0.0.1:${port}/v1/payment-events`);
    const startOriginal = async (data) => {
      const lottery = await startLottery(data, seldom_s, ['--password-memory', '1', ...options], {}, port);
      t.after(() => lottery.signal('SIGKILL'));
      return lottery;
    };
    const refunds = async () => (await (await fetch(`${bank.url}/v1/refunds`, { headers: { authorization: 'Bearer sk_test_1' } })).json()).data.length;
    const original = await startOriginal('data/trial');
    const ada = await customerOf(original, 'ada');
    await ada.buy('pm_card_visa');
    await succeed('backup', 'data/trial-backup', '--data', 'data/trial');
    await ada.buy('pm_card_visa');
    await succeed('restore', 'data/trial-backup', '--data', 'data/trial-copy');
    const copy = await start(t, 'data/trial-copy', ...options);
    assert.match((await confirm('data/trial-copy')).stderr, /The original lottery has been running/);
    assert.equal(await refunds(), 0);
    // After a real loss the provider's events reach the copy itself.
    await Promise.all([original.stop(), copy.stop()]);
    await succeed('restore', 'data/trial-backup', '--data', 'data/trial-again');
    await startOriginal('data/trial-again');
    assert.equal((await confirm('data/trial-again')).status, 0);
    assert.equal(await refunds(), 1);
  });

  test('keeps later self-exclusions and passwords, and the currency', async (t) => {
    const old = await start(t, 'data/pounds', '--currency', 'gbp');
    const [bob, cleo] = [await customerOf(old, 'bob'), await customerOf(old, 'cleo')];
    await succeed('backup', 'data/pounds-backup', '--data', 'data/pounds');
    await bob.order('breaks', { days: 36500 });
    assert.ok((await cleo.send('/security', '/security/password', { password, new_password: 'another long phrase' })).good);
    old.signal('SIGKILL');
    await soon(async () => (await run('restore', 'data/pounds-backup', '--data', 'data/pounds-again', '--remains', 'data/pounds')).status === 0);
    assert.match((await run('serve', '--data', 'data/pounds-again', '--listen', `127.0.0.1:${await freePort()}`)).stderr, /--currency gbp/);
    const lottery = await start(t, 'data/pounds-again', '--currency', 'gbp');
    await customerOf(lottery, 'cleo', 'another long phrase');
    assert.equal((await visitorOf(lottery).send('/sign-in', '/sign-in', { name: 'cleo', password })).status, 400);
    assert.equal((await confirm('data/pounds-again')).status, 0);
    assert.equal((await (await customerOf(lottery, 'bob')).reserve('111111')).error, 'on_a_break');
  });
});

describe('empty folders', { concurrency: true }, () => {
  test('of all ledgers begin no second lottery', async (t) => {
    const deployment = 'data/cluster/deployment.json';
    await succeed('cluster', 'new', 'data/cluster', '--apps', '1', '--draw-every', String(seldom_s));
    const file = JSON.parse(readFileSync(deployment));
    for (const site of file.sites) { site.address = `127.0.0.1:${await freePort()}`; }
    writeFileSync(deployment, JSON.stringify(file));
    execFileSync(`${process.env.SOURCE}/system/serve/cluster/certificates`, ['data/cluster']);
    const sites = (areLedgers) => file.sites.filter((site) => (site.role === 'ledger') === areLedgers).flatMap((site) => ['--site', site.name]);
    const startLedgers = (data) => {
      const ledgers = spawn(process.env.DRAWPROOF, ['serve', '--deployment', deployment, '--data', data, ...sites(true)]);
      t.after(() => ledgers.kill('SIGKILL'));
      return ledgers;
    };
    const ledgers = startLedgers('data/ledgers');
    const lottery = await start(t, 'data/others', '--deployment', deployment, ...sites(false));
    const ada = await customerOf(lottery, 'ada');
    const purchase = await ada.buy();
    await new Promise((resolve) => ledgers.on('exit', resolve).kill());
    assert.match((await run('cluster', 'show', '--deployment', deployment)).stdout, /^ledger-1 +no answer\n/);

    mkdirSync('data/unmounted');
    for (const more of [[], ['--new-lottery']]) {
      const { status, stderr } = await run('serve', '--deployment', deployment, '--data', 'data/unmounted', ...sites(true), ...more);
      assert.equal(status, 5);
      assert.match(stderr, /the bank has records of this lottery/);
    }
    startLedgers('data/ledgers');
    await ada.awaitState(purchase, 'CONFIRMED');
  });

  test('beside a provider with payments begin one only if the operator says so', async (t) => {
    const { options } = await providerOptions(t, 'twice');
    const first = await start(t, 'data/twice', ...options);
    await (await customerOf(first, 'ada')).buy('pm_card_visa');
    await first.stop();
    rmSync('data/twice', { recursive: true });
    const { stderr } = await run('serve', '--data', 'data/twice', '--listen', `127.0.0.1:${await freePort()}`, ...options);
    assert.match(stderr, /provider has records of an earlier lottery.*--new-lottery/);
    const second = await start(t, 'data/twice', '--new-lottery', ...options);
    await (await customerOf(second, 'ada')).buy('pm_card_visa');
  });
});

test('doctor changes no file, and audit counts declines', async (t) => {
  const lottery = await start(t, 'data/read');
  const ada = await customerOf(lottery, 'ada');
  await ada.awaitState(await ada.beginToPay('tok_declined'), 'HELD');
  await ada.buy();
  await new Promise((resolve) => { lottery.stop().then(resolve); lottery.signal('SIGKILL'); });
  const listing = () => execFileSync('find', ['data/read', '-printf', '%p %s %T@\n'], { encoding: 'utf8' });
  const before = listing();
  execFileSync('chmod', ['-R', 'a-w', 'data/read']);
  const examined = await run('doctor', 'data/read');
  execFileSync('chmod', ['-R', 'u+w', 'data/read']);
  assert.match(examined.stdout, /Nothing is damaged or missing/);
  assert.equal(listing(), before);
  assert.match(await succeed('audit', 'data/read'), /1 charges?, 0 refunds, 1 decline/);
});
