CREATE TABLE customers (
  id serial PRIMARY KEY, name text UNIQUE NOT NULL, session text UNIQUE NOT NULL,
  card text NOT NULL, credit int NOT NULL DEFAULT 0 CHECK (credit >= 0));
CREATE TABLE credit_entries (
  id serial PRIMARY KEY, customer_id int NOT NULL, amount int NOT NULL, reason text NOT NULL);
CREATE TABLE items (id int PRIMARY KEY, name text, price int NOT NULL, deposit int NOT NULL);
-- Days are numbers. The calendar is blocked up to held_until, and paid up to last_day.
CREATE TABLE rentals (
  id serial PRIMARY KEY, token text UNIQUE NOT NULL, customer_id int NOT NULL, item_id int NOT NULL,
  first_day int NOT NULL, days int NOT NULL, last_day int NOT NULL, held_until int NOT NULL,
  daily int NOT NULL, credit_used int NOT NULL, damage int NOT NULL DEFAULT 0,
  status text NOT NULL DEFAULT 'reserved',
  expires_at timestamptz NOT NULL DEFAULT now() + interval '12 s');
CREATE TABLE passes (
  id serial PRIMARY KEY, token text UNIQUE NOT NULL, customer_id int NOT NULL,
  status text NOT NULL DEFAULT 'pending', billed int NOT NULL DEFAULT 1, billed_at_cancel int,
  renews_at timestamptz);
-- The subject is a rental or a pass, or for credit the customer.
CREATE TABLE payments (
  id serial PRIMARY KEY, reference text UNIQUE NOT NULL, kind text NOT NULL, subject int NOT NULL,
  customer_id int NOT NULL, card text NOT NULL, amount int NOT NULL, days int NOT NULL,
  received int NOT NULL DEFAULT 0, intent text, status text NOT NULL DEFAULT 'open');
CREATE TABLE refunds (
  id serial PRIMARY KEY, payment_id int UNIQUE NOT NULL, amount int NOT NULL, bank_id text);
CREATE TABLE ledger (id serial PRIMARY KEY, payment_id int NOT NULL, amount int NOT NULL);
CREATE TABLE events (id text PRIMARY KEY);
CREATE TABLE messages (customer_id int, body text, PRIMARY KEY (customer_id, body));
CREATE TABLE jobs (
  id serial PRIMARY KEY, kind text NOT NULL, subject int NOT NULL, run_at timestamptz NOT NULL);
INSERT INTO items VALUES
  (1, 'cargo bike', 2400, 20000), (2, 'city bike', 900, 8000), (3, 'tandem', 1800, 15000),
  (4, 'hammer drill', 1200, 6000), (5, 'tile cutter', 1500, 9000), (6, 'ladder', 600, 3000),
  (7, 'trailer', 1100, 7000), (8, 'racing bike', 3000, 25000);
