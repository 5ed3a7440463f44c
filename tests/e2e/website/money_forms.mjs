// A form that moves money counts once: if the server dies meanwhile, after Back, and after a double tap.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { buy, choose, freePort, newPage, reserve, seldom_s, soon, soundPage, startBrowser, startLottery } from './lottery.mjs';
import { balanceOf, playerWith, prepareAct, read, staffMember } from './phone.mjs';
import { password, send } from './security.mjs';
import { succeed } from './visitor.mjs';

const data = 'data/money-forms';
let port;
let lottery;
let browser;
let manager;

async function start() {
  lottery = { ...await startLottery(data, seldom_s, ['--password-memory', '1'], {}, port), data };
}

before(async () => {
  port = await freePort();
  await start();
  browser = await startBrowser();
  manager = await staffMember(browser, lottery, 'manager');
});

after(async () => {
  await browser.close();
  assert.equal(await lottery.stop(), 0);
  await succeed('audit', data);
});

const countOf = async ({ page }, kind) => (await read(page, 'history')).rows.filter((row) => row.kind === kind).length;
const heldBy = async ({ page }) => (await read(page, 'purchases')).purchases.length;

async function chooseTwo(page) {
  await page.goto('/several');
  await page.fill('#lucky', '2');
  return page.locator('text=Reserve them');
}

async function preparePayout(page, amount = '1.50', account = 'my account') {
  await page.goto('/account');
  await page.click('a:text-is("Pay out")');
  await page.fill('#amount', amount);
  await page.fill('#iban', account);
  await page.fill('#payout-password', password);
  return page.locator('button:text-is("Pay out")');
}

async function prepareCorrection(player) {
  await (await prepareAct(manager.page, player.name, 'Add to the balance', { amount: '2.50' })).click();
  return manager.page.locator('button:text-is("Book it")');
}

// `prepare` gets a player with 10.00, and resolves to the button. `done`: what the page shows afterwards. `effect` resolves to `once`.
const forms = {
  reservation: { prepare: ({ page }) => choose(page, ''), done: 'text=Reserved for you', effect: heldBy, once: 1 },
  'payment by card': {
    prepare: async ({ page }) => { await reserve(page, ''); return page.locator('button:has-text("Pay €2.00")').last(); },
    done: 'text=It is paid', effect: (player) => countOf(player, 'confirmed'), once: 1,
  },
  'payment from the balance': {
    prepare: async ({ page }) => { await page.reload(); await reserve(page, ''); return page.locator('text=/^Pay from your balance/'); },
    done: 'text=It is paid', effect: balanceOf, once: 800,
  },
  'reservation of several': { prepare: ({ page }) => chooseTwo(page), done: '.page-basket', effect: heldBy, once: 2 },
  basket: {
    prepare: async ({ page }) => { await (await chooseTwo(page)).click(); return page.locator('button:has-text("from your balance")'); },
    done: '.message.good:has-text("All tickets are paid")', effect: balanceOf, once: 600,
  },
  payout: { prepare: ({ page }) => preparePayout(page), done: '.history .paid_out', effect: balanceOf, once: 850 },
  correction: { prepare: prepareCorrection, done: '.message.good', effect: balanceOf, once: 1250 },
  refund: {
    prepare: async ({ page }) => { await buy(page, ''); return prepareAct(manager.page, page.url().match(/p\d+\.\d+/)[0], 'Refund'); },
    done: '.message.good', effect: balanceOf, once: 1200,
  },
};

for (const [name, { prepare, done, effect, once }] of Object.entries(forms)) {
  for (const hasArrived of [false, true]) {
    test(`${name}: the server dies ${hasArrived ? 'after' : 'before'} it has the form`, async () => {
      const player = await playerWith(browser, lottery, '10');
      const button = await prepare(player);
      const page = button.page();
      await button.waitFor();
      const action = await button.evaluate((it) => it.form.action);
      await page.route(action, async (route) => {
        if (hasArrived) { await route.fetch({ maxRedirects: 0 }); }
        await lottery.stop('SIGKILL');
        await route.abort();
      }, { times: 1 });
      await button.click();
      const status = page.locator('text=This may have worked already');
      await status.waitFor();
      const { y, height } = await status.boundingBox();
      assert.ok(y >= 0 && y + height <= page.viewportSize().height + 1, 'it is on the screen');
      const usable = page.locator('main form[method=post] :is(input:not([type=hidden]), select, button):enabled, .busy .links a:visible');
      assert.equal(await usable.count(), 1, 'only the pressed button: nothing suggests that the order can be changed or withdrawn');
      await soundPage(page, `unreachable-${name.replaceAll(' ', '-')}`);
      await start();
      await page.waitForSelector(done);
      assert.equal(await effect(player), once);
      await player.context.close();
    });
  }
}

for (const javaScriptEnabled of [true, false]) {
  test(`Back and the same button make no second payout, ${javaScriptEnabled ? 'with' : 'without'} scripts`, async () => {
    const player = await playerWith(browser, lottery, '10', { javaScriptEnabled });
    const { page } = player;
    await (await preparePayout(page)).click();
    await page.waitForSelector('.message.good');
    await page.goBack();
    await page.fill('#amount', '1.50');
    await page.click('button:text-is("Pay out")');
    await page.waitForSelector('.message.good');
    assert.equal(await balanceOf(player), 850);
    await (await preparePayout(page)).click();  // this one is meant
    await soon(async () => await balanceOf(player) === 700);
  });

  test(`Back and the same button reserve no further tickets, ${javaScriptEnabled ? 'with' : 'without'} scripts`, async () => {
    const player = await playerWith(browser, lottery, '10', { javaScriptEnabled });
    await (await chooseTwo(player.page)).click();
    await player.page.waitForSelector('.page-basket');
    await player.page.goBack();
    await player.page.fill('#lucky', '2');
    await player.page.click('text=Reserve them');
    await player.page.waitForSelector('.page-basket');
    assert.equal(await heldBy(player), 2);
  });
}

test('a correction shows the old and the new balance, and Back does not book it twice', async () => {
  const player = await playerWith(browser, lottery, '10');
  const { page } = manager;
  const button = await prepareCorrection(player);
  await button.waitFor();
  assert.match(await page.innerText('main'), /Old balance\s+€10.00[^]*New balance\s+€12.50/);
  assert.equal(await balanceOf(player), 1000);
  await soundPage(page, 'correction');
  await button.click();
  await page.waitForSelector('.message.good');
  await page.goBack();
  await page.waitForSelector('.page-staff:not(:has(.message))');
  await page.click('summary:has-text("Add to the balance")');
  await page.fill('details[open] [name=amount]', '2.50');
  await page.fill('details[open] [name=reason]', 'a test');
  await page.click('details[open] button');
  await page.waitForSelector('.message:has-text("sent before")');
  assert.equal(await balanceOf(player), 1250);
  assert.match(await page.innerText('main'), new RegExp(`Correction\\s+€2.50\\s+${manager.name}`));
});

test('without scripts too, Back does not book a correction twice', async () => {
  const player = await playerWith(browser, lottery, '10');
  const page = await newPage(browser, { baseURL: lottery.url, javaScriptEnabled: false, storageState: await manager.context.storageState() });
  await (await prepareAct(page, player.name, 'Add to the balance', { amount: '2.50' })).click();
  await page.locator('button:text-is("Book it")').press('Enter');
  await page.waitForSelector('.message.good');
  await page.evaluate(() => history.go(-2));
  await page.waitForSelector('.page-staff:not(:has(.message))');
  await (await prepareAct(page, new URL(page.url()).search.slice('?q='.length), 'Add to the balance', { amount: '2.50' })).click();
  await page.waitForSelector('.message:has-text("sent before")');
  assert.equal(await balanceOf(player), 1250);
});

test('a change of password whose response is lost is not called a failure', async () => {
  const { page } = await playerWith(browser, lottery, '10');
  await page.goto('/security');
  await page.route('**/security/password', async (route) => {
    await fetch(route.request().url(), { method: 'POST', body: route.request().postData(), headers: await route.request().allHeaders(), redirect: 'manual' });
    await route.abort();
  }, { times: 1 });
  await send(page, { 'change-password': password, 'new-password': 'another fine horse' }, 'Change the password');
  assert.match(await page.innerText('main'), /may have worked all the same/);
});

test('a double tap on Reserve never pays', async () => {
  const player = await playerWith(browser, lottery, '10');
  const { page } = player;
  await (await choose(page, '')).tap();
  const pay = page.locator('button:has-text("Pay €2.00")').last();
  await pay.waitFor({ state: 'attached' });
  const seen = await pay.evaluate((button) => {
    const top = scrollY;
    button.closest('main').classList.remove('settled');
    button.scrollIntoView();
    button.replaceWith(button);  // it appears again now, however slow this machine has been
    const { x, y } = button.getBoundingClientRect();
    return { top, focus: document.activeElement.tagName, isHit: document.elementFromPoint(x + 20, y + 20) === button };
  });
  assert.deepEqual(seen, { top: 0, focus: 'H1', isHit: false });
});

test('a refused payout keeps what was typed, and its error has the focus', async () => {
  const player = await playerWith(browser, lottery, '38');
  const { page } = player;
  for (const [amount, account, said] of [['500', 'DE01', /balance/], ['1', '   ', /account/], ['0', 'DE01', /amount/]]) {
    await (await preparePayout(page, amount, account)).click();
    await page.waitForSelector('.message[role=alert]:focus');
    assert.match(await page.innerText('.message'), said);
    assert.deepEqual([await page.inputValue('#amount'), await page.inputValue('#iban')], [amount, account]);
  }
  assert.equal(await balanceOf(player), 3800);
  await page.fill('#amount', '8');
  await page.fill('#payout-password', password);
  await page.click('button:text-is("Pay out")');
  await page.waitForSelector('.history .paid_out');
  assert.equal(await balanceOf(player), 3000);
});
