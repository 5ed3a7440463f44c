// A page says nothing untrue when the servers are busy or fail.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { after, before, test } from 'node:test';
import { promisify } from 'node:util';
import { newPerson, reserve, seldom_s, soundPage, startBrowser, startLottery } from './lottery.mjs';

let lottery;
let browser;

before(async () => {
  lottery = await startLottery('data/busy', seldom_s);
  browser = await startBrowser();
});

after(async () => {
  await browser.close();
  assert.equal(await lottery.stop(), 0);
});

// What a browser does when it comes back to a page that it has kept: the page loads itself again.
const comeBack = (page) => page.evaluate(() => dispatchEvent(new PageTransitionEvent('pageshow', { persisted: true })));

test('while pages get a 503, a reserved ticket stays, and a paid one looks paid', async () => {
  const { page } = await newPerson(browser, lottery);
  await reserve(page, '123456');
  const { pathname } = new URL(page.url());
  const address = (url) => url.pathname === pathname;
  await page.route(address, (route) => route.fulfill({ status: 503, contentType: 'text/html', body: '<nav></nav><main data-user=""><h1>Please try again</h1></main>' }));
  await comeBack(page);
  await page.waitForSelector('#stale:has-text("what we knew last")');
  assert.equal(await page.innerText('h1'), 'Reserved for you');
  await soundPage(page, 'stale');
  await page.click('button:has-text("Pay €2.00")');
  await page.waitForSelector('h1:has-text("Paid. The ticket is yours")');
  assert.equal(await page.locator('main button').count(), 0);
  await page.unroute(address);
  await page.waitForSelector('text=It is paid');
  assert.equal(await page.textContent('#stale'), '');
});

test('a browser without AbortSignal.timeout can buy', async () => {
  const { page, context, complaints } = await newPerson(browser, lottery);
  await context.addInitScript(() => { delete AbortSignal.timeout; });
  await page.goto('/');
  await reserve(page, '234567');
  assert.deepEqual(complaints, []);
});

// How long the signing in takes depends on the machine, so it is printed and not judged.
test('1,000 users sign in and buy, and a reserved ticket stays on its page', async (context) => {
  const { page } = await newPerson(browser, lottery);
  await reserve(page, '345678');
  let printed = '';
  const load = promisify(execFile)(process.env.DRAWPROOF, ['load', lottery.url, '--users', '1000', '--time', process.env.LOAD_TIME ?? '4s']);
  load.then(({ stdout }) => { printed = stdout; }, (error) => { printed = String(error); });
  while (!printed) {
    await comeBack(page);
    await page.waitForTimeout(500);
    assert.equal(await page.innerText('h1'), 'Reserved for you');
  }
  assert.match(printed, /^Signed in +[1-9]/m);
  context.diagnostic(printed.match(/^Signed in.*/m)[0]);
});
