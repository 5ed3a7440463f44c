// Six buyers, who come within five seconds. After an error or six seconds of silence they send the same form again.
const { sleep, request } = require('./common');

const shops = process.argv.slice(2);
const think = () => sleep(1000 + Math.random() * 1000);

async function post(path, form) {
  for (let turn = Math.floor(Math.random() * shops.length); ; turn++) {
    const url = `http://${shops[turn % shops.length]}:8000${path}`;
    const headers = { 'Content-Type': 'application/json' };
    const answer = await request('POST', url, headers, JSON.stringify(form), 6000).catch(() => null);
    if (answer && answer.status < 500) return answer;
    await think();
  }
}

async function buy({ cart, product, coupon, methods, unwrap }) {
  await sleep(Math.random() * 5000);
  let answer;
  for (const method of methods) {
    answer = await post('/checkout', { cart, product, coupon, method });
    if (answer.body.error === 'coupon not valid') {
      await think();
      answer = await post('/checkout', { cart, product, method });
    }
    if (answer.status !== 402) break;
    await think();
  }
  console.log(`${cart}: ${answer.status} ${JSON.stringify(answer.body)}`);
  if (answer.status === 200 && unwrap) {
    await think();
    await post('/refunds', { order: answer.body.order });
  }
}

[
  { cart: 'ann', product: 'mug', coupon: 'WELCOME', methods: ['pm_card_visa'] },
  { cart: 'ben', product: 'candle', coupon: 'WELCOME', methods: ['pm_card_visa'] },
  { cart: 'cleo', product: 'scarf', methods: ['pm_card_chargeDeclined', 'pm_card_visa'] },
  { cart: 'dan', product: 'scarf', methods: ['pm_card_visa'], unwrap: true },
  { cart: 'eva', product: 'candle', methods: ['pm_usBankAccount'] },
  { cart: 'finn', product: 'mug', methods: ['pm_card_chargeDeclined'] },
].forEach(buy);
