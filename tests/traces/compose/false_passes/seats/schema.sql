CREATE SCHEMA shop;
SET search_path = shop;
CREATE TABLE stock AS SELECT 1 AS free;
CREATE TABLE orders (buyer text PRIMARY KEY);

-- It reads the stock without a lock.
CREATE PROCEDURE buy(who text) LANGUAGE plpgsql AS $$
BEGIN
  IF (SELECT free FROM stock) > 0 THEN
    INSERT INTO orders VALUES (who);
    UPDATE stock SET free = free - 1;
  END IF;
END $$;

CREATE FUNCTION buy_in_function(who text) RETURNS void LANGUAGE plpgsql AS $$ BEGIN CALL buy(who); END $$;
