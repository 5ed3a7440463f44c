CREATE TABLE products (sku text PRIMARY KEY, price int NOT NULL, rx boolean NOT NULL, stock int NOT NULL);
CREATE TABLE customers (name text PRIMARY KEY, credit int NOT NULL DEFAULT 0);
CREATE TABLE prescriptions (id serial PRIMARY KEY, customer text NOT NULL, sku text NOT NULL, packs int NOT NULL);
CREATE TABLE carts (id text PRIMARY KEY, customer text NOT NULL, refusal text);
CREATE TABLE cart_lines (cart text, sku text, packs int NOT NULL, PRIMARY KEY (cart, sku));
CREATE TABLE orders (id serial PRIMARY KEY, cart text NOT NULL, customer text NOT NULL, status text NOT NULL,
  rx boolean NOT NULL, covered int NOT NULL, credit int NOT NULL, amount int NOT NULL, card text NOT NULL, intent text);
CREATE TABLE order_lines (order_id int, sku text, packs int NOT NULL, price int NOT NULL, prescription int,
  returned int NOT NULL DEFAULT 0, PRIMARY KEY (order_id, sku));
CREATE TABLE refunds (id serial PRIMARY KEY, order_id int NOT NULL, amount int NOT NULL, at_bank text);
CREATE TABLE invoices (order_id int PRIMARY KEY, number int NOT NULL, amount int NOT NULL);
CREATE TABLE purchases (id serial PRIMARY KEY, sku text NOT NULL, packs int NOT NULL);
CREATE TABLE receipts (id int PRIMARY KEY);
CREATE TABLE cursors (feed text PRIMARY KEY, position int NOT NULL);
CREATE TABLE request_keys (id text PRIMARY KEY, busy_until timestamptz NOT NULL, answer text);
CREATE TABLE jobs (id serial PRIMARY KEY, kind text NOT NULL, subject int NOT NULL, due timestamptz NOT NULL,
  taken boolean NOT NULL DEFAULT false);
CREATE TABLE mails (id serial PRIMARY KEY, order_id int NOT NULL, topic text NOT NULL, due timestamptz,
  sent boolean NOT NULL DEFAULT false);
INSERT INTO products VALUES ('aspirin', 400, false, 20), ('plasters', 300, false, 20), ('thermometer', 1500, false, 1),
  ('insulin', 4000, true, 6), ('statin', 2000, true, 6);
INSERT INTO cursors VALUES ('receipts', 0);
