require("./stripe").audit(
  process.env.DATABASE_URL,
  `SELECT p.data ->> 'id' AS intent FROM payment p
   JOIN order_payment_collection l ON l.payment_collection_id = p.payment_collection_id AND l.deleted_at IS NULL
   JOIN "order" o ON o.id = l.order_id AND o.deleted_at IS NULL
   WHERE p.captured_at IS NOT NULL AND p.deleted_at IS NULL`,
);
