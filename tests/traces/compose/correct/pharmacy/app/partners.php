<?php
// The insurer, the depot and the mail provider. Each keeps the first of all that is posted under one reference.
require 'base.php';
require 'facts.php';

function book($name) { return is_file("/run/$name.json") ? json_decode(file_get_contents("/run/$name.json"), true) : []; }

$name = basename(parse_url($_SERVER['REQUEST_URI'], PHP_URL_PATH));
if ($_SERVER['REQUEST_METHOD'] == 'POST') {
    $entry = json_decode(file_get_contents('php://input'), true);
    if (!isset($entry['reference'])) return respond(400, ['error' => 'no reference']);
    file_put_contents("/run/$name.json", json_encode(book($name) + [$entry['reference'] => $entry]));
    respond(200, ['reference' => $entry['reference']]);
} else {
    respond(200, match ($name) {
        'policies' => ['percent' => POLICIES[$_GET['member']] ?? 0],
        'receipts' => array_slice(array_values(book('purchases')), (int) $_GET['after']),
        default => array_values(book($name)),
    });
}
