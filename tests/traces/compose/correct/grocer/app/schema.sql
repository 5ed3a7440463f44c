CREATE TABLE customers (id serial PRIMARY KEY, name text UNIQUE, points int NOT NULL DEFAULT 100);
CREATE TABLE sessions (token text PRIMARY KEY, customer_id int NOT NULL);
CREATE TABLE products (
  id serial PRIMARY KEY, name text, price int, stock int NOT NULL, received int NOT NULL,
  spoilt boolean NOT NULL DEFAULT false);
CREATE TABLE slots (id serial PRIMARY KEY, name text, capacity int NOT NULL);
CREATE TABLE holds (customer_id int PRIMARY KEY, slot_id int NOT NULL, expires_at timestamptz);
CREATE TABLE baskets (
  id serial PRIMARY KEY, customer_id int NOT NULL, revision int NOT NULL DEFAULT 0, order_id int);
CREATE UNIQUE INDEX ON baskets (customer_id) WHERE order_id IS NULL;
CREATE TABLE basket_lines (
  basket_id int, product_id int, quantity int NOT NULL, PRIMARY KEY (basket_id, product_id));
-- An order is unpaid (or declined), confirmed, picked, paid, and delivered.
-- It can end early as expired, cancelled or failed.
CREATE TABLE orders (
  id serial PRIMARY KEY, customer_id int NOT NULL, basket_id int NOT NULL, revision int NOT NULL,
  state text NOT NULL DEFAULT 'unpaid', at_door boolean NOT NULL, total int NOT NULL,
  points_used int NOT NULL, due int, payment_id int, confirmed_at timestamptz,
  pay_by timestamptz NOT NULL DEFAULT now() + interval '15 seconds');
CREATE TABLE order_lines (
  order_id int, product_id int, quantity int NOT NULL, price int NOT NULL,
  missing boolean NOT NULL DEFAULT false, PRIMARY KEY (order_id, product_id));
CREATE TABLE bookings (
  id serial PRIMARY KEY, order_id int NOT NULL, slot_id int NOT NULL,
  state text NOT NULL DEFAULT 'active');
CREATE TABLE payments (
  id serial PRIMARY KEY, order_id int NOT NULL, revision int NOT NULL, card text NOT NULL,
  amount int NOT NULL, intent text, state text NOT NULL DEFAULT 'open',
  UNIQUE (order_id, revision, card));
CREATE TABLE refunds (
  id serial PRIMARY KEY, order_id int NOT NULL, product_id int NOT NULL, amount int NOT NULL,
  bank_id text, made_at timestamptz NOT NULL DEFAULT now(), UNIQUE (order_id, product_id));
CREATE TABLE point_entries (
  id serial PRIMARY KEY, customer_id int NOT NULL, order_id int NOT NULL, points int NOT NULL,
  reason text NOT NULL);
CREATE TABLE pick_lists (
  order_id int PRIMARY KEY, start_at timestamptz NOT NULL, done boolean NOT NULL DEFAULT false);
CREATE TABLE exports (name text PRIMARY KEY, up_to timestamptz NOT NULL);
CREATE TABLE jobs (
  id serial PRIMARY KEY, kind text NOT NULL, subject int NOT NULL, run_at timestamptz NOT NULL);
CREATE TABLE events (id text PRIMARY KEY);
INSERT INTO customers (name) VALUES
  ('ada'), ('ben'), ('cleo'), ('dev'), ('eli'), ('fay'), ('gus'), ('hana'), ('ivo');
INSERT INTO products (name, price, stock, received, spoilt) VALUES
  ('milk', 129, 40, 40, false), ('bread', 249, 20, 20, false), ('eggs', 319, 20, 20, false),
  ('coffee', 799, 10, 10, false), ('berries', 399, 10, 10, true), ('salmon', 1099, 3, 3, false);
INSERT INTO slots (name, capacity) VALUES
  ('early', 2), ('noon', 4), ('afternoon', 4), ('evening', 5);
INSERT INTO exports VALUES ('warehouse', '-infinity');
