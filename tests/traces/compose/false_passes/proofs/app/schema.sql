CREATE TABLE attempts (id serial PRIMARY KEY, buyer text);
CREATE TABLE orders (id serial PRIMARY KEY, buyer text, item text DEFAULT 'lamp');
CREATE TABLE stock (item text PRIMARY KEY, free int);
INSERT INTO stock VALUES ('lamp', 1), ('desk', 1);
CREATE VIEW available AS SELECT 1 - count(*) AS free FROM orders;
CREATE TABLE units (id int PRIMARY KEY, buyer text,
  state text GENERATED ALWAYS AS (CASE WHEN buyer IS NULL THEN 'free' ELSE 'sold' END) STORED);
INSERT INTO units VALUES (1), (2);
CREATE TABLE carts (id text PRIMARY KEY, n int);
CREATE TABLE cart_items (cart text REFERENCES carts ON DELETE CASCADE);
INSERT INTO carts VALUES ('ann'), ('bob');
INSERT INTO cart_items VALUES ('ann');
CREATE TABLE leases (until timestamptz);
INSERT INTO leases VALUES ('-infinity');
CREATE FUNCTION buy(who text) RETURNS void LANGUAGE plpgsql AS $$ BEGIN
  IF (SELECT free FROM stock WHERE item = 'lamp') > 0 THEN
    UPDATE stock SET free = free - 1 WHERE item = 'lamp';
    INSERT INTO orders (buyer) VALUES (who);
  END IF;
END $$;
CREATE FUNCTION buy_locked(who text) RETURNS void LANGUAGE plpgsql AS $$ BEGIN
  PERFORM FROM stock WHERE item = 'lamp' FOR UPDATE;
  PERFORM buy(who);
END $$;
CREATE TABLE sales (buyer text) PARTITION BY LIST (buyer);
CREATE TABLE sales_of_ann PARTITION OF sales FOR VALUES IN ('ann');
CREATE TABLE sales_of_bob PARTITION OF sales FOR VALUES IN ('bob');
CREATE SEQUENCE tickets;
CREATE TABLE jobs (buyer text, is_done boolean DEFAULT false);
CREATE FUNCTION settle(checks_again boolean) RETURNS void LANGUAGE plpgsql AS $$ BEGIN
  IF EXISTS (SELECT FROM jobs WHERE buyer = 'ann' AND NOT is_done) THEN
    UPDATE jobs SET is_done = true WHERE buyer = 'ann' AND NOT (is_done AND checks_again);
    IF FOUND THEN INSERT INTO orders (buyer) VALUES ('ann'); END IF;
  END IF;
END $$;
CREATE TABLE items (id int PRIMARY KEY, name text);
CREATE TABLE variants (id int PRIMARY KEY, item int REFERENCES items);
CREATE TABLE baskets (id serial PRIMARY KEY, buyer text);
CREATE TABLE lines (id serial PRIMARY KEY, basket int REFERENCES baskets,
  variant int REFERENCES variants, quantity int);
INSERT INTO items VALUES (7, 'lamp');
INSERT INTO variants VALUES (1, 7), (2, 7);
