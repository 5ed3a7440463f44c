CREATE TABLE concert AS SELECT 3 AS seats;
CREATE TABLE orders (buyer text PRIMARY KEY, paid boolean NOT NULL DEFAULT false);
