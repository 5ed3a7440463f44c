CREATE TABLE sellers (id int PRIMARY KEY, account text NOT NULL, balance int NOT NULL DEFAULT 0);
CREATE TABLE seller_entries (
  id serial PRIMARY KEY, seller_id int NOT NULL REFERENCES sellers, reference text NOT NULL,
  amount int NOT NULL, UNIQUE (seller_id, reference));
CREATE TABLE payouts (
  id serial PRIMARY KEY, seller_id int NOT NULL REFERENCES sellers, amount int NOT NULL,
  transfer text);
CREATE TABLE products (
  id int PRIMARY KEY, seller_id int NOT NULL REFERENCES sellers, name text NOT NULL,
  price int NOT NULL, stock int NOT NULL, delivered int NOT NULL,
  lowest int NOT NULL DEFAULT 0);
CREATE TABLE wallets (
  id int PRIMARY KEY, code text UNIQUE NOT NULL, balance int NOT NULL, issued int NOT NULL,
  card text);
CREATE TABLE top_ups (
  id serial PRIMARY KEY, wallet_id int NOT NULL REFERENCES wallets, amount int NOT NULL,
  intent text);
CREATE TABLE orders (
  id serial PRIMARY KEY, token text UNIQUE NOT NULL, state text NOT NULL DEFAULT 'cart',
  total int NOT NULL DEFAULT 0, credit int NOT NULL DEFAULT 0, wallet_id int REFERENCES wallets,
  intent text, refund text, label text, placed_at timestamptz,
  locked_by text, locked_at timestamptz);
CREATE TABLE lines (
  id serial PRIMARY KEY, order_id int NOT NULL REFERENCES orders,
  product_id int NOT NULL REFERENCES products, quantity int NOT NULL, price int NOT NULL,
  UNIQUE (order_id, product_id));
CREATE TABLE invoices (
  id serial PRIMARY KEY, order_id int UNIQUE NOT NULL REFERENCES orders, number int NOT NULL,
  amount int NOT NULL);
CREATE TABLE counters (name text PRIMARY KEY, value int NOT NULL);
CREATE TABLE events (id text PRIMARY KEY);
CREATE TABLE jobs (
  id serial PRIMARY KEY, kind text NOT NULL, subject int NOT NULL, tries int NOT NULL DEFAULT 0,
  run_at timestamptz NOT NULL DEFAULT now());
INSERT INTO counters VALUES ('invoice', 0);
INSERT INTO sellers VALUES (1, 'acct_pottery'), (2, 'acct_weavers'), (3, 'acct_corner');
INSERT INTO products VALUES
  (1, 1, 'lamp', 6400, 1, 1), (2, 1, 'vase', 3100, 4, 4), (3, 1, 'mug', 2300, 6, 6),
  (4, 2, 'scarf', 4200, 3, 3), (5, 3, 'book', 1900, 5, 5), (6, 3, 'tea', 900, 9, 9),
  (7, 2, 'socks', 1300, 8, 8), (8, 2, 'rug', 8800, 2, 2);
INSERT INTO wallets VALUES
  (1, 'family-gift', 3000, 3000, NULL), (2, 'finn-credit', 2000, 2000, 'pm_card_visa');
