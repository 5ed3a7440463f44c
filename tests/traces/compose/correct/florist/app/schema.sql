CREATE TABLE customers (id text PRIMARY KEY, points int NOT NULL);
CREATE TABLE point_entries (customer text NOT NULL REFERENCES customers, reason text NOT NULL, amount int NOT NULL);
CREATE TABLE products (sku text PRIMARY KEY, price int NOT NULL, on_hand int NOT NULL,
  reserved int NOT NULL DEFAULT 0, version int NOT NULL DEFAULT 1);
CREATE TABLE supplies (note text PRIMARY KEY, sku text NOT NULL REFERENCES products, quantity int NOT NULL);
CREATE TABLE slots (id text PRIMARY KEY, capacity int NOT NULL, booked int NOT NULL DEFAULT 0);
CREATE TABLE coupons (code text PRIMARY KEY, discount int NOT NULL, max_uses int NOT NULL, used int NOT NULL DEFAULT 0);
CREATE TABLE cart_lines (cart text, sku text, quantity int NOT NULL, PRIMARY KEY (cart, sku));
-- An order has the id of its cart. It goes pending, paid, ready, shipped, delivered, or ends as expired or cancelled.
CREATE TABLE orders (id text PRIMARY KEY, customer text NOT NULL, slot text NOT NULL, coupon text, points int NOT NULL,
  total int NOT NULL DEFAULT 0, status text NOT NULL DEFAULT 'pending', intent text, parcel text);
CREATE TABLE order_lines (order_id text REFERENCES orders, sku text, quantity int NOT NULL, price int NOT NULL,
  PRIMARY KEY (order_id, sku));
CREATE TABLE refunds (id serial PRIMARY KEY, order_id text NOT NULL REFERENCES orders, reason text NOT NULL,
  amount int NOT NULL, bank_id text, UNIQUE (order_id, reason));
CREATE TABLE events (id text PRIMARY KEY);
CREATE TABLE jobs (id serial PRIMARY KEY, kind text NOT NULL, subject text NOT NULL, run_at timestamptz NOT NULL);
INSERT INTO customers VALUES ('c1', 500), ('c2', 0), ('c3', 200), ('c4', 0), ('c5', 300), ('c6', 0), ('c7', 0);
INSERT INTO point_entries SELECT id, 'opening balance', points FROM customers;
INSERT INTO products VALUES ('roses', 4500, 9), ('tulips', 2500, 9), ('peonies', 6000, 1), ('lilies', 3800, 4),
  ('vase', 1200, 5);
INSERT INTO supplies SELECT 'opening ' || sku, sku, on_hand FROM products;
INSERT INTO slots VALUES ('morning', 4), ('noon', 2), ('evening', 5);
INSERT INTO coupons VALUES ('SPRING', 500, 3), ('WELCOME', 1000, 1);
