const db = new (require('pg').Client)(process.env.DATABASE);
db.connect().then(async () => {
  const { rows: [r] } = await db.query(`SELECT
    (SELECT coalesce(sum(l.quantity), 0)::int FROM order_line l JOIN "order" o ON o.id = l."orderId" WHERE o.state = 'PaymentSettled') sold,
    (SELECT count(*)::int FROM payment WHERE state = 'Settled') paid, (SELECT sum("stockAllocated")::int FROM stock_level) allocated`);
  console.log(`1 lamp in stock, ${r.sold} sold, ${r.paid} payments, ${r.allocated} allocated`);
  process.exit(+(!process.env.MAY_OVERSELL && (r.sold > 1 || r.paid > 1)));
});
