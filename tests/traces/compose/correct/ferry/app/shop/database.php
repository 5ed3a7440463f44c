<?php
final class Database
{
    private static ?mysqli $link = null;

    public static function link(): mysqli
    {
        return self::$link ??= self::connect();
    }

    /** Also rolls back, which a broken connection could not be asked to do. */
    public static function disconnect(): void
    {
        self::$link = null;
    }

    private static function connect(): mysqli
    {
        $link = mysqli_init();
        $link->options(MYSQLI_OPT_CONNECT_TIMEOUT, 3);
        $link->options(MYSQLI_OPT_READ_TIMEOUT, 8);
        @$link->real_connect('db', 'shop', 'word', 'shop');
        return $link;
    }
}

function rows(string $sql, array $values = []): array
{
    return Database::link()->execute_query($sql, $values)->fetch_all(MYSQLI_ASSOC);
}

function row(string $sql, array $values = []): ?array
{
    return rows($sql, $values)[0] ?? null;
}

function execute(string $sql, array $values = []): void
{
    Database::link()->execute_query($sql, $values);
}

/**
 * InnoDB shows a commit to others before it is on the disk. The journal's row makes each transaction sync the log,
 * so that what it has only read survives a power loss too.
 */
function transaction(string $action, callable $work): mixed
{
    try {
        Database::link()->begin_transaction();
        $result = $work();
        execute('INSERT INTO journal (action) VALUES (?)', [$action]);
        Database::link()->commit();
        return $result;
    } catch (Throwable $error) {
        Database::disconnect();
        throw $error;
    }
}
