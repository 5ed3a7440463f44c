// Compares the database with the bank. Late work has a minute to come right.
const { sleep, sql, bankList } = require('./common');

const total = (rows, field) => rows.reduce((sum, row) => sum + row[field], 0);

async function* problems() {
  const intents = await bankList('payment_intents');
  const bankRefunds = await bankList('refunds');
  const orders = await sql('SELECT * FROM orders ORDER BY id');
  const shipments = await sql('SELECT * FROM shipments');
  const refunds = await sql('SELECT * FROM refunds');
  const sold = orders.filter(order => order.status === 'shipped');

  for (const { id, cart, status, amount, intent } of orders) {
    const charged = total(intents.filter(other => other.metadata.order === `${id}`), 'amount_received');
    const parcels = shipments.filter(row => row.order_id === id).length;
    const booked = total(refunds.filter(row => row.order_id === id), 'amount');
    const refunded = total(bankRefunds.filter(row => row.payment_intent === intent), 'amount');
    const wanted = status === 'shipped' ? 1 : 0;
    if (!['shipped', 'cancelled'].includes(status)) yield `order ${id} is still ${status}, and ${charged} is charged`;
    if (charged !== amount * wanted) yield `order ${id} over ${amount} is ${status}, but ${charged} is charged`;
    if (parcels !== wanted) yield `order ${id} is ${status}, with ${parcels} parcels`;
    if (booked !== refunded) yield `order ${id} has refunds of ${booked} in the books and ${refunded} at the bank`;
    if (sold.filter(order => order.cart === cart).length > 1) yield `the cart of order ${id} is sold more than once`;
  }
  for (const intent of intents.filter(other => other.amount_received > 0)) {
    if (!orders.some(order => order.intent === intent.id)) yield `${intent.id} is paid, but has no order`;
  }
  for (const { name, delivered, stock, held } of await sql('SELECT * FROM products')) {
    const left = delivered - sold.filter(order => order.product === name).length;
    if (stock !== left || held !== 0) yield `the stock of ${name} is ${stock} with ${held} held, but ${left} are left`;
  }
  for (const { code, max_uses } of await sql('SELECT * FROM coupons')) {
    const uses = sold.filter(order => order.coupon === code).length;
    if (uses > max_uses) yield `the coupon ${code} is used ${uses} times, but allows ${max_uses}`;
  }
}

async function main() {
  const deadline = Date.now() + 60000;
  for (;;) {
    const { value: problem } = await problems().next().catch(error => ({ value: error.message }));
    if (!problem || Date.now() > deadline) {
      console.log(problem ?? 'the books agree with the bank');
      process.exit(problem ? 1 : 0);
    }
    await sleep(3000);
  }
}

main();
