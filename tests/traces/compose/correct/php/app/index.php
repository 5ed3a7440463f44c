<?php
// Sells three seats. A buyer who asks again gets the same answer. An exception gives a 500.
ini_set('display_errors', '0');
// Without a length, nginx may pass an empty body on as a whole answer (docs/reference/compose.md).
ob_start(function (string $body): string {
    header('Content-Length: ' . strlen($body));
    return $body;
});
$db = new mysqli('db', 'shop', 'word', 'shop');
if ($_SERVER['REQUEST_URI'] === '/sold') {
    exit((string) $db->query('SELECT COUNT(buyer) FROM seats')->fetch_column());
}
$buyer = basename($_SERVER['REQUEST_URI']);
$db->begin_transaction();
foreach ($db->query('SELECT id, buyer FROM seats ORDER BY id FOR UPDATE')->fetch_all() as [$id, $owner]) {
    if ($owner === null || $owner === $buyer) {
        $db->execute_query('UPDATE seats SET buyer = ? WHERE id = ?', [$buyer, $id]);
        $db->commit();
        exit('sold');
    }
}
echo 'sold out';
