<?php
// The database, Redis and HTTP.

function bug($name) { return getenv('BUG') === $name; }
function seconds($name) { return (int) getenv("{$name}_SECONDS"); }

final class Db {
    public static $link = null;
    public static $inTransaction = false;
}

function rows($sql, ...$values) {
    for ($again = false;; $again = true) {
        Db::$link ??= new PDO('pgsql:host=pool;port=6432;dbname=pharmacy;sslmode=disable', 'pharmacy', '',
            [PDO::ATTR_EMULATE_PREPARES => true, PDO::ATTR_TIMEOUT => 3]);
        try {
            $statement = Db::$link->prepare($sql);
            $statement->execute($values);
            return $statement->columnCount() ? $statement->fetchAll(PDO::FETCH_ASSOC) : [];
        } catch (PDOException $error) {
            if (!preg_match('/^(HY000|08|57P|25P03)/', $error->errorInfo[0])) throw $error;
            Db::$link = $statement = null;
            $repeatable = Db::$inTransaction ? bug('silent_reconnect') : str_starts_with($sql, 'SELECT');
            if ($again || !$repeatable) throw $error;
        }
    }
}

function row($sql, ...$values) { return rows($sql, ...$values)[0] ?? null; }

function transaction($work) {
    try {
        rows('BEGIN');
        Db::$inTransaction = true;
        $result = $work();
        rows('COMMIT');
        return $result;
    } catch (Throwable $error) {
        Db::$link = null;  // Closing the connection rolls back.
        throw $error;
    } finally {
        Db::$inTransaction = false;
    }
}

function redis($command, ...$arguments) {
    static $link = null;
    try {
        if (!$link) ($link = new Redis())->connect('cache', 6379, 1, null, 0, 2);
        return $link->$command(...$arguments);
    } catch (Throwable $error) {
        $link = null;
        throw $error;
    }
}

// Returns the status and the body of a definite answer, and throws if the request should be repeated.
function http($method, $url, $body = null, $headers = [], $timeout = 5) {
    $curl = curl_init($url);
    if (is_array($body)) [$body, $headers[]] = [json_encode($body), 'Content-Type: application/json'];
    curl_setopt_array($curl, [CURLOPT_CUSTOMREQUEST => $method, CURLOPT_RETURNTRANSFER => true,
        CURLOPT_TIMEOUT => $timeout, CURLOPT_HTTPHEADER => $headers]);
    if ($body !== null) curl_setopt($curl, CURLOPT_POSTFIELDS, $body);
    $answer = json_decode((string) curl_exec($curl), true);
    $status = curl_getinfo($curl, CURLINFO_RESPONSE_CODE);
    if (!is_array($answer) || $status >= 500 || $status == 409 || $status == 429) {
        throw new RuntimeException("$method $url: $status " . curl_error($curl));
    }
    return [$status, $answer];
}

function ok($answer) {
    return $answer[0] == 200 ? $answer[1] : throw new RuntimeException('refused: ' . json_encode($answer));
}

function partner($method, $name, $path, $body = null) { return ok(http($method, "http://$name:8000$path", $body)); }

function bank($method, $path, $fields = [], $key = null) {
    return http($method, "http://bank:12111/v1/$path", $method == 'POST' ? http_build_query($fields) : null,
        ['Authorization: Bearer sk_test_pharmacy', ...($key ? ["Idempotency-Key: $key"] : [])]);
}

function respond($status, $body) {
    $text = json_encode($body);
    http_response_code($status);
    header('Content-Type: application/json');
    header('Content-Length: ' . strlen($text));
    echo $text;
}
