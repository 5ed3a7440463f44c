-- Money is in cents. A point is worth a cent.
CREATE TABLE accounts (
  name text PRIMARY KEY, points int NOT NULL DEFAULT 500, months int NOT NULL DEFAULT 0,
  card text, renews_at timestamptz);
CREATE TABLE sessions (token text PRIMARY KEY, account text NOT NULL REFERENCES accounts);
CREATE TABLE shows (id int PRIMARY KEY, cinema text, film text, price int NOT NULL);
CREATE TABLE snacks (name text PRIMARY KEY, price int NOT NULL, delivered int, stock int);
-- kind: visit, membership, renewal. state: held, paid, expired, cancelled.
CREATE TABLE orders (
  id text PRIMARY KEY, account text NOT NULL, kind text NOT NULL, total int NOT NULL,
  state text NOT NULL DEFAULT 'held',
  expires_at timestamptz NOT NULL DEFAULT now() + interval '12 seconds');
CREATE TABLE seats (show int, seat text, order_id text, PRIMARY KEY (show, seat));
-- state: held, valid, used, returned, void.
CREATE TABLE tickets (
  id serial PRIMARY KEY, order_id text NOT NULL, show int NOT NULL, seat text NOT NULL,
  price int NOT NULL, state text NOT NULL DEFAULT 'held', code text UNIQUE);
CREATE TABLE snack_lines (
  order_id text, snack text, quantity int NOT NULL, PRIMARY KEY (order_id, snack));
-- state: open, processing, succeeded, failed, too_late.
CREATE TABLE payments (
  id text PRIMARY KEY, order_id text NOT NULL, amount int NOT NULL, points int NOT NULL,
  points_before int NOT NULL, card text NOT NULL, intent text,
  state text NOT NULL DEFAULT 'open');
CREATE TABLE refunds (id text PRIMARY KEY, payment text NOT NULL, amount int NOT NULL, bank text);
CREATE TABLE entries (scan text PRIMARY KEY, ticket int NOT NULL);
-- state: waiting, running, done.
CREATE TABLE jobs (
  id text PRIMARY KEY, kind text NOT NULL, input jsonb NOT NULL, due timestamptz NOT NULL,
  state text NOT NULL DEFAULT 'waiting');
INSERT INTO accounts (name)
  SELECT unnest(ARRAY['ada', 'ben', 'cleo', 'diaz', 'emil', 'finn', 'gus', 'hana', 'usher']);
INSERT INTO shows VALUES
  (1, 'Harbour', 'The Long Tide', 1200), (2, 'Harbour', 'Paper Moons', 900),
  (3, 'Old Town', 'Night Train', 1100);
INSERT INTO seats
  SELECT id, letter || number
  FROM shows, unnest(ARRAY['A', 'B', 'C']) letter, generate_series(1, 6) number;
INSERT INTO snacks VALUES ('popcorn', 550, 20, 20), ('nachos', 650, 3, 3), ('cola', 350, 30, 30);
