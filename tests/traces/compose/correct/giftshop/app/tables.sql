CREATE TABLE products (name text PRIMARY KEY, price int, delivered int, stock int, held int DEFAULT 0);
CREATE TABLE coupons (code text PRIMARY KEY, discount int, max_uses int);
CREATE TABLE orders (id serial UNIQUE, cart text, product text, coupon text, amount int, status text, intent text);
CREATE TABLE shipments (id serial PRIMARY KEY, order_id int);
CREATE TABLE refunds (id serial PRIMARY KEY, order_id int, amount int, rma text UNIQUE, bank_id text, round int, round_begins timestamptz);
CREATE TABLE events (id text PRIMARY KEY);
CREATE TABLE jobs (id serial PRIMARY KEY, kind text, subject int, run_at timestamptz, taken_at timestamptz);
INSERT INTO products VALUES ('mug', 1400, 10, 10), ('candle', 1900, 10, 10), ('scarf', 3500, 10, 10);
INSERT INTO coupons VALUES ('WELCOME', 500, 1);
