<?php
require __DIR__ . '/database.php';
require __DIR__ . '/bank.php';
require __DIR__ . '/bookings.php';
require __DIR__ . '/payments.php';
require __DIR__ . '/refunds.php';
require __DIR__ . '/events.php';

/** A request that no retry can make right. The code is the HTTP status. */
class Rejected extends Exception
{
}

function bug(string $name): bool
{
    return getenv('BUG') === $name;
}

function new_id(): string
{
    return bin2hex(random_bytes(8));
}

/** For work that somebody will try again later. */
function try_or_log(string $what, callable $work): void
{
    try {
        $work();
    } catch (BankError | mysqli_sql_exception $error) {
        Database::disconnect();
        error_log("$what: {$error->getMessage()}");
    }
}
