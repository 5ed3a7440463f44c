"""Tables and statements like those of an ORM: carts have items, and items have taxes.

They aim at a search that tells from equalities and present rows which rows a statement concerns.
Ids 1 are ann's, 2 are bob's, 3 are shared, and item 4 has no cart. No statement spells an id that
the server generates later, because the order of those ids does not count.
"""

from draw import Draw, Tables
from program import BUYERS, Call

PARENT = {"items": ("carts", "cart_id"), "taxes": ("items", "item_id")}
ABSENT_ID = "50"


def add_tables(draw: Draw, tables: Tables) -> None:
    common = f"{draw.serial}, name varchar(20), n int DEFAULT 1, deleted int"
    tables.add(
        "carts",
        f"{common}, owner varchar(9), code varchar(9) UNIQUE",
        "name, n, deleted, owner, code",
        "('c1', 1, NULL, 'ann', 'x'), ('c2', 1, NULL, 'bob', NULL), ('c3', 1, NULL, NULL, NULL)",
    )
    unique = draw.one("", "", ", UNIQUE (cart_id, sku)")
    tables.add(
        "items",
        f"{common}, cart_id int, sku varchar(9){unique}{foreign_key(draw, 'items')}",
        "name, deleted, cart_id, sku",
        "('i1', NULL, 1, 'lamp'), ('i2', NULL, 2, 'desk'), ('i3', NULL, 3, 'lamp'), "
        "('i4', 1, NULL, 'desk')",
    )
    tables.add(
        "taxes",
        f"{common}, item_id int{foreign_key(draw, 'taxes')}",
        "name, item_id",
        "('t1', 1), ('t2', 2)",
    )
    for table, (parent, key) in PARENT.items():
        sku = ", t.sku" if table == "items" else ""
        tables.dumps[table] = (
            f"SELECT t.name, t.n, t.deleted{sku}, "
            f"CASE WHEN t.{key} IS NOT NULL THEN coalesce(p.name, 'lost') END "
            f"FROM {table} t LEFT JOIN {parent} p ON p.id = t.{key}"
        )


def foreign_key(draw: Draw, table: str) -> str:
    parent, key = PARENT[table]
    plain = f", FOREIGN KEY ({key}) REFERENCES {parent} (id)"
    cascade = f"{plain} ON DELETE CASCADE"
    return draw.one("", plain, cascade, cascade, f"{plain} ON DELETE SET NULL")


def any_table(draw: Draw) -> str:
    return draw.one("carts", "carts", "items", "items", "items", "taxes")


def id_of(draw: Draw, table: str) -> str:
    if f"id_{table}" in draw.variables and draw.chance(65):
        return f":id_{table}"
    own = str(BUYERS.index(draw.me) + 1)
    rare = {"carts": ABSENT_ID, "items": "4", "taxes": own}[table]
    shared = "1" if table == "taxes" else "3"
    return draw.one(own, own, own, "1", "2", shared, shared, rare)


def comparison(draw: Draw, table: str, alias: str) -> str:
    options = [
        f"id = {id_of(draw, table)}",
        f"id = {id_of(draw, table)}",
        f"id IN ({id_of(draw, table)}, {id_of(draw, table)})",
        draw.one(f"name = '{table[0]}{draw.one(1, 2, 3)}'", f"n = {draw.one(0, 1, 2)}"),
    ]
    if table == "carts":
        owner = f"owner = '{draw.buyer()}'"
        options += [owner, owner, f"code = '{draw.one('x', 'y')}'", "owner IS NULL"]
    else:
        parent, key = PARENT[table]
        options += 2 * [f"{key} = {id_of(draw, parent)}"]
        options.append(f"{key} IN ({id_of(draw, parent)}, {id_of(draw, parent)})")
        options.append(draw.one(f"{key} IS NULL", f"{key} <> {id_of(draw, parent)}"))
    if table == "items":
        options.append(f"sku = {draw.sku()}")
    return f"{alias}.{draw.one(*options)}"


def relatives(table: str) -> list[tuple[str, str, str]]:
    """For each table that a key joins with it: that table, its column, and the own column."""
    parents = [(PARENT[table][0], "id", PARENT[table][1])] if table in PARENT else []
    return parents + [(it, key, "id") for it, (parent, key) in PARENT.items() if parent == table]


def condition(draw: Draw, table: str, alias: str) -> str:
    first = comparison(draw, table, alias)
    other, theirs, ours = draw.one(*relatives(table))
    inner = comparison(draw, other, "r")
    exists = f"EXISTS (SELECT 1 FROM {other} r WHERE r.{theirs} = {alias}.{ours}"
    return draw.one(
        *(4 * [first]),
        f"{first} AND {alias}.deleted IS NULL",
        f"{first} AND {alias}.deleted IS NULL",
        f"({first} OR {comparison(draw, table, alias)})",
        f"{alias}.{ours} IN (SELECT r.{theirs} FROM {other} r WHERE {inner})",
        f"{exists} AND {inner})",
        f"{first} AND NOT {exists} AND r.deleted IS NULL)",
    )


def join(draw: Draw) -> str:
    """Through two or three tables, upwards or downwards, with conditions on any of them."""
    path = draw.one(["carts", "items"], ["items", "taxes"], ["carts", "items", "taxes"])
    if draw.chance(35):
        path.reverse()
    text = f"{path[0]} {path[0][0]}"
    for left, right in zip(path, path[1:]):
        theirs, ours = next(it[1:] for it in relatives(left) if it[0] == right)
        more = draw.one("", "", f"{right[0]}.deleted IS NULL", comparison(draw, right, right[0]))
        text += f" {draw.one('INNER', 'LEFT')} JOIN {right} {right[0]}"
        text += f" ON {right[0]}.{theirs} = {left[0]}.{ours}" + (more and f" AND {more}")
    columns = ", ".join(f"{it[0]}.n, {it[0]}.name" for it in reversed(path))
    if "items" in path and draw.chance(20):
        text += " LEFT JOIN stock s ON s.sku = i.sku"
        columns += ", s.n"
    table = draw.one(path[0], path[0], *path)
    where = draw.one(
        *(4 * [condition(draw, table, table[0])]),
        f"{comparison(draw, path[0], path[0][0])} OR {comparison(draw, path[-1], path[-1][0])}",
        f"{path[-1][0]}.id IS NULL",
    )
    if draw.chance(25):
        return f"SELECT count({path[-1][0]}.id) FROM {text} WHERE {where}"
    return f"SELECT {columns} FROM {text} WHERE {where} ORDER BY {columns}"


def read(draw: Draw) -> str:
    table = any_table(draw)
    rows = f"FROM {table} WHERE {condition(draw, table, table)}"
    return draw.one(
        *(4 * [join(draw)]),
        f"SELECT n, name {rows} ORDER BY name",
        f"SELECT n, name {rows} ORDER BY name {draw.lock()}",
        f"SELECT count(*) {rows}",
    )


def insert(draw: Draw, table: str, count: int) -> str:
    def values() -> str:
        if table == "carts":
            return f"'{draw.buyer()}', " + draw.one("NULL", "NULL", "'x'", "'y'")
        parent = "NULL" if draw.chance(10) else id_of(draw, PARENT[table][0])
        return f"{parent}, {draw.sku()}" if table == "items" else parent

    columns = {"carts": "owner, code", "items": "cart_id, sku", "taxes": "item_id"}[table]
    rows = ", ".join(f"({draw.name()}, {values()})" for _ in range(count))
    return f"INSERT INTO {table} (name, {columns}) VALUES {rows}"


def assignment(draw: Draw, table: str) -> str:
    options = [f"n = {draw.value()}", "n = n + 1", "deleted = 1", "deleted = 1", "deleted = NULL"]
    if table == "carts":
        options += [f"owner = '{draw.buyer()}'", "code = " + draw.one("NULL", "'x'", "'y'")]
        options.append("n = (SELECT count(*) FROM items r WHERE r.cart_id = carts.id)")
    else:
        parent, key = PARENT[table]
        options += 3 * [f"{key} = {id_of(draw, parent)}"] + [f"{key} = NULL"]
    if table == "items":
        options.append(f"sku = {draw.sku()}")
    return draw.one(*options)


def write(draw: Draw) -> str:
    table = any_table(draw)
    where = condition(draw, table, table)
    joined = f"items.cart_id = c.id AND {comparison(draw, 'carts', 'c')}"
    rare = draw.one(
        f"INSERT INTO carts (id, name, owner) VALUES ({ABSENT_ID}, {draw.name()}, '{draw.me}')",
        draw.upsert(insert(draw, "carts", 1), "carts", "code"),
        "INSERT INTO taxes (name, item_id) "
        f"SELECT concat({draw.name()}{'::text' if draw.is_postgres else ''}, i.name), i.id "
        f"FROM items i WHERE {condition(draw, 'items', 'i')}",
        "UPDATE stock SET n = n - 1 WHERE sku IN "
        f"(SELECT i.sku FROM items i WHERE {comparison(draw, 'items', 'i')})",
        f"UPDATE items SET n = items.n + c.n FROM carts c WHERE {joined}"
        if draw.is_postgres
        else f"UPDATE items, carts c SET items.n = items.n + c.n WHERE {joined}",
    )
    return draw.one(
        *(5 * [f"UPDATE {table} SET {assignment(draw, table)} WHERE {where}"]),
        *(2 * [insert(draw, table, draw.one(1, 1, 2))]),
        *(2 * [rare]),
        f"DELETE FROM {table} WHERE {where}",
    )


def call_for_id(draw: Draw) -> Call:
    """It makes or finds a row, whose id later statements use."""
    table = draw.one("carts", "items")
    statement = draw.one(
        f"{insert(draw, table, 1)} RETURNING id",
        f"SELECT id FROM {table} WHERE {condition(draw, table, table)} ORDER BY name LIMIT 1",
    )
    return Call([statement], into=f"id_{table}")
