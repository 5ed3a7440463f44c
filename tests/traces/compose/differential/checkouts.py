"""Tables and statements of a checkout that hides what it touches: in subqueries, a function, a
view, a trigger, partitions, a sequence and a generated column."""

from draw import Draw, Tables

BUY = """
    IF (SELECT n FROM stock WHERE sku = wanted) > 0 THEN
      UPDATE stock SET n = n - 1 WHERE sku = wanted;
      INSERT INTO orders (name, buyer, sku) VALUES (label, who, wanted);
      RETURN 1;
    END IF;
    RETURN 0;"""
SOLD = "RETURN (SELECT count(*) FROM orders WHERE sku = wanted);"
COUNT_ORDER = "UPDATE totals SET n = n + 1 WHERE sku = NEW.sku"


def function(draw: Draw, head: str, body: str) -> str:
    if draw.is_postgres:
        return f"CREATE FUNCTION {head} RETURNS int LANGUAGE plpgsql AS $$ BEGIN {body} END $$"
    return f"CREATE FUNCTION {head} RETURNS int BEGIN {body} END"


def add_stock(draw: Draw, tables: Tables) -> None:
    check = draw.one("", "", " CHECK (n >= 0)")
    tables.add(
        "stock",
        f"sku varchar(9) PRIMARY KEY, n int{check}, "
        "is_free int GENERATED ALWAYS AS (CASE WHEN n > 0 THEN 1 ELSE 0 END) STORED",
        "sku, n",
        "('desk', 1), ('lamp', 1)",
    )


def add_tables(draw: Draw, tables: Tables) -> None:
    unique = draw.one("", "", ", UNIQUE (sku)", ", UNIQUE (buyer, sku)")
    tables.add(
        "orders",
        f"{draw.serial}, name varchar(9), buyer varchar(9), sku varchar(9){unique}",
        "name, buyer, sku",
        "('o1', 'cyd', 'desk')",
    )
    tables.add("totals", "sku varchar(9) PRIMARY KEY, n int", "sku, n", "('desk', 1), ('lamp', 0)")
    add_sales(draw, tables)
    tables.sequences.append("tickets")
    tables.schema += [
        "CREATE SEQUENCE tickets",
        "CREATE VIEW available AS SELECT s.sku, s.n - count(o.id) AS n "
        "FROM stock s LEFT JOIN orders o ON o.sku = s.sku GROUP BY s.sku, s.n",
        "CREATE VIEW lamps AS SELECT sku, n AS remaining FROM stock WHERE sku = 'lamp'",
        function(draw, "buy(label varchar(9), who varchar(9), wanted varchar(9))", BUY),
        function(draw, "sold(wanted varchar(9))", SOLD),
    ]
    if draw.chance(50):
        trigger = "CREATE TRIGGER counts AFTER INSERT ON orders FOR EACH ROW"
        if draw.is_postgres:
            tables.schema += [
                "CREATE FUNCTION counts() RETURNS trigger LANGUAGE plpgsql AS "
                f"$$ BEGIN {COUNT_ORDER}; RETURN NULL; END $$",
                f"{trigger} EXECUTE FUNCTION counts()",
            ]
        else:
            tables.schema.append(f"{trigger} {COUNT_ORDER}")


def add_sales(draw: Draw, tables: Tables) -> None:
    parts = {f"sales_of_{it}": f"VALUES IN ('{it}')" for it in ("ann", "bob")}
    listed = ", ".join(f"PARTITION {name} {values}" for name, values in parts.items())
    tables.add(
        "sales",
        "buyer varchar(9), n int",
        "buyer, n",
        "('ann', 0)",
        "PARTITION BY LIST " + ("(buyer)" if draw.is_postgres else f"COLUMNS (buyer) ({listed})"),
    )
    if draw.is_postgres:
        tables.schema += [f"CREATE TABLE {n} PARTITION OF sales FOR {v}" for n, v in parts.items()]


def partition(draw: Draw) -> str:
    name = f"sales_of_{draw.buyer()}"
    return name if draw.is_postgres else f"sales PARTITION ({name})"


def next_ticket(draw: Draw) -> str:
    return "nextval('tickets')" if draw.is_postgres else "NEXTVAL(tickets)"


def number(draw: Draw) -> str:
    """A query for one number."""
    sku = draw.sku()
    return draw.one(
        f"SELECT n FROM stock WHERE sku = {sku}",
        f"SELECT n FROM stock WHERE sku = {sku}",
        f"SELECT count(*) FROM orders WHERE sku = {sku}",
        f"SELECT count(*) FROM orders WHERE buyer = '{draw.buyer()}'",
        f"SELECT n FROM available WHERE sku = {sku}",
        "SELECT remaining FROM lamps",
        f"SELECT n FROM totals WHERE sku = {sku}",
        f"SELECT count(*) FROM stock WHERE is_free = {draw.one(0, 1)}",
        "SELECT count(*) FROM sales",
        f"SELECT count(*) FROM {partition(draw)}",
        f"SELECT sold({sku})",
    )


def read(draw: Draw) -> str:
    return draw.one(
        number(draw),
        number(draw),
        number(draw),
        f"SELECT n FROM stock WHERE sku = {draw.sku()} {draw.lock()}",
        f"WITH seen AS ({number(draw)}) SELECT * FROM seen",
        f"SELECT ({number(draw)}) - ({number(draw)})",
        f"SELECT {next_ticket(draw)} - 1",
    )


def insert(draw: Draw) -> str:
    sku, name = draw.sku(), draw.name()
    into = "INSERT INTO orders (name, buyer, sku)"
    values = f"{name}, '{draw.me}', {sku}"
    select = f"SELECT {values}" + ("" if draw.is_postgres else " FROM DUAL")
    sales = f"sales_of_{draw.me}" if draw.is_postgres and draw.chance(50) else "sales"
    product = draw.one(sku, "'sofa'")
    return draw.one(
        f"{into} VALUES ({values})",
        f"{into} {select} WHERE NOT EXISTS (SELECT 1 FROM orders WHERE sku = {sku})",
        f"{into} {select} WHERE ({number(draw)}) {draw.one('< 1', '> 0')}",
        f"{into} WITH free AS (SELECT sku FROM available WHERE n > 0) "
        f"SELECT {name}, '{draw.me}', sku FROM free",
        draw.ignoring(f"{into} VALUES ({values})"),
        f"INSERT INTO {sales} VALUES ('{draw.me}', {draw.one(draw.value(), next_ticket(draw))})",
        draw.upsert(f"INSERT INTO stock (sku, n) VALUES ({product}, 1)", "stock", "sku"),
    )


def change(draw: Draw) -> str:
    sku = draw.sku()
    take = f"UPDATE stock SET n = n - 1 WHERE sku = {sku} AND n > 0"
    statements = [
        take,
        f"UPDATE stock SET n = {draw.value()} WHERE sku = {sku}",
        f"UPDATE stock SET n = n - 1 WHERE sku = {sku} "
        f"AND (SELECT count(*) FROM orders WHERE sku = {sku}) < 1",
        "UPDATE stock SET n = n + 1 WHERE is_free = 0",
        "UPDATE lamps SET remaining = remaining - 1",
        f"UPDATE totals SET n = ({number(draw)}) WHERE sku = {sku}",
        f"UPDATE orders SET sku = {sku} WHERE buyer = '{draw.one(draw.buyer(), 'cyd')}'",
        f"UPDATE sales SET buyer = '{draw.buyer()}', n = n + 1 WHERE n = 0",
        f"DELETE FROM orders WHERE sku = {sku}",
        f"DELETE FROM {partition(draw)}",
        f"SELECT buy({draw.name()}, '{draw.me}', {sku})",
        f"SELECT buy({draw.name()}, '{draw.me}', {sku})",
    ]
    if draw.is_postgres:
        statements += 2 * [
            f"WITH taken AS ({take} RETURNING sku) INSERT INTO orders (name, buyer, sku) "
            f"SELECT {draw.name()}, '{draw.me}', sku FROM taken"
        ]
    return draw.one(*statements)


def write(draw: Draw) -> str:
    return draw.one(insert, change)(draw)
