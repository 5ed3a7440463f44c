// People with a phone, and the accounts that staff give them.
import { newPerson } from './lottery.mjs';
import { turnFactorOn } from './security.mjs';
import { signed, succeed } from './visitor.mjs';

export const phone = { viewport: { width: 390, height: 720 }, hasTouch: true };

// `site`: a lottery, with the directory of its `data`.
export async function playerWith(browser, site, amount, options = {}) {
  const person = await newPerson(browser, site, { ...phone, ...options });
  await succeed('payments', 'correct', `gift-${person.name}`, '--customer', person.name, '--amount', amount, '--data', site.data, ...signed);
  return person;
}

export async function staffMember(browser, site, role) {
  const person = await newPerson(browser, site, phone);
  await succeed('staff', 'role', person.name, role, '--data', site.data, ...signed);
  await turnFactorOn(person.page);
  return person;
}

// Opens a form of the back office and fills it in. Resolves to its button.
export async function prepareAct(page, subject, words, fields = {}) {
  await page.goto(`/staff?q=${subject}`);
  await page.click(`summary:has-text("${words}")`);
  for (const [name, value] of Object.entries({ reason: 'a test', ...fields })) {
    await page.fill(`details[open] [name=${name}]`, value);
  }
  return page.locator('details[open] button');
}

export const read = async (page, what) => (await page.request.get(`/v1/${what}?level=linear`)).json();
export const balanceOf = async ({ page }) => (await read(page, 'balance')).balance;
