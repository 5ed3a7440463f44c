// What people do on the pages that guard their accounts.
import { createHmac } from 'node:crypto';

export const password = 'correct horse battery';

// What an authenticator app shows, so many steps from now.
export function codeOf(key, later = 0) {
  const bits = [...key.replaceAll(' ', '')].map((c) => 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'.indexOf(c).toString(2).padStart(5, '0')).join('');
  const step = Buffer.alloc(8);
  step.writeUInt32BE(Math.floor(Date.now() / 30000) + later, 4);
  const mac = createHmac('sha1', Buffer.from(bits.match(/.{8}/g).map((byte) => parseInt(byte, 2)))).update(step).digest();
  return String((mac.readUInt32BE(mac[19] & 15) & 0x7fffffff) % 1e6).padStart(6, '0');
}

export async function send(page, fields, button) {
  for (const [id, value] of Object.entries(fields)) { await page.fill(`#${id}`, value); }
  await page.evaluate(() => { document.querySelector('main').dataset.old = ''; });
  await page.click(`main button:text-is("${button}")`);
  await page.waitForSelector('main:not([data-old])');
}

export async function turnFactorOn(page) {
  await page.goto('/security');
  const key = await page.innerText('#secret');
  await send(page, { 'on-password': password, 'on-code': codeOf(key) }, 'Turn it on');
  await page.waitForSelector('text=Your second factor is on');
  return key;
}
