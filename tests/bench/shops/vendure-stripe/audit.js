require("./stripe").audit(
  process.env.DATABASE,
  `SELECT p."transactionId" AS intent FROM payment p JOIN "order" o ON o.id = p."orderId"
   WHERE p.state = 'Settled' AND o.state = 'PaymentSettled'`,
);
