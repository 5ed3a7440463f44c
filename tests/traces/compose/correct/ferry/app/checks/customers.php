<?php
// Each customer is a process. What the shop has told them goes into a diary for the audit.
require __DIR__ . '/../shop/database.php';

const SHOP = 'http://shop:8000';
const PATIENCE_SECONDS = 8;
const TRIES = 40;
const CUSTOMERS = [
    'family' => ['crossing' => 'morning', 'seats' => 3, 'methods' => ['pm_card_visa'], 'returns' => true],
    'commuter' => ['crossing' => 'morning', 'seats' => 1, 'methods' => ['pm_card_authenticationRequired']],
    'couple' => ['crossing' => 'evening', 'seats' => 2, 'methods' => ['pm_card_chargeDeclined', 'pm_card_visa']],
    'club' => ['crossing' => 'evening', 'seats' => 2, 'methods' => ['pm_usBankAccount']],
    'hikers' => ['crossing' => 'morning', 'seats' => 2, 'methods' => ['pm_card_mastercard'], 'returns' => true],
    'cyclists' => ['crossing' => 'morning', 'seats' => 2, 'methods' => ['pm_card_visa']],
    'undecided' => [
        'crossing' => 'evening', 'seats' => 1, 'methods' => ['pm_card_authenticationRequired'], 'walks_away' => true,
    ],
];

function think(int $least, int $most): void
{
    usleep(random_int($least * 1000, $most * 1000) * 1000);
}

/** The status is 0 if the page has not loaded. */
function load(string $url, ?array $form = null): array
{
    $curl = curl_init($url);
    curl_setopt_array($curl, [CURLOPT_RETURNTRANSFER => true, CURLOPT_TIMEOUT => PATIENCE_SECONDS]);
    if ($form !== null) {
        curl_setopt($curl, CURLOPT_POSTFIELDS, http_build_query($form));
    }
    $body = curl_exec($curl);
    return $body === false ? [0, ''] : [curl_getinfo($curl, CURLINFO_RESPONSE_CODE), $body];
}

/** After an error page people reload, and the browser sends the same form again. */
function visit(string $path, ?array $form = null): array
{
    for ($try = 0; $try < TRIES; $try++) {
        [$status, $body] = load(SHOP . $path, $form);
        $page = json_decode($body, true);
        if ($status === 200 && is_array($page)) {
            return $page;
        }
        if ($status >= 400 && $status < 500) {
            throw new RuntimeException("the shop rejects $path: $body");
        }
        think(2, 5);
    }
    throw new RuntimeException("the shop does not answer $path");
}

function order(string $email, array $customer, string $crossing): array
{
    return visit('/checkout', [
        'token' => bin2hex(random_bytes(8)),
        'email' => $email,
        'crossing' => $crossing,
        'seats' => $customer['seats'],
        'method' => $customer['methods'][0],
    ]);
}

function confirm_at_bank(array $booking): array
{
    load($booking['action_url']);
    think(2, 5);
    load($booking['action_url'], ['answer' => 'yes']);
    return visit("/bookings/{$booking['id']}/confirmed");
}

function pay_again(array $customer, array $booking): array
{
    think(3, 6);
    return visit("/bookings/{$booking['id']}/pay", ['method' => end($customer['methods'])]);
}

function finish_payment(array $customer, array $booking): array
{
    for ($try = 0; $try < 4 && in_array($booking['status'], ['held', 'declined'], true); $try++) {
        if ($booking['action_url'] === null) {
            $booking = pay_again($customer, $booking);
        } elseif (empty($customer['walks_away'])) {
            $booking = confirm_at_bank($booking);
        } else {
            break;
        }
    }
    return $booking;
}

function return_a_ticket(array $booking): array
{
    think(4, 9);
    $ticket = $booking['tickets'][0];
    return visit("/bookings/{$booking['id']}/returns", ['ticket' => $ticket]) + ['returned' => $ticket];
}

/** Returns the last page that the customer has seen of each booking. */
function go_shopping(string $email, array $customer): array
{
    $seen = [];
    think(0, 10);
    $crossings = array_column(visit('/crossings'), 'id');
    think(1, 4);
    $booking = order($email, $customer, $customer['crossing']);
    if ($booking['status'] === 'sold_out') {
        $seen[] = $booking;
        think(2, 4);
        $booking = order($email, $customer, current(array_diff($crossings, [$customer['crossing']])));
    }
    $booking = finish_payment($customer, $booking);
    if ($booking['status'] === 'paid' && !empty($customer['returns'])) {
        $booking = return_a_ticket($booking);
    }
    return [...$seen, $booking];
}

function write_diary(string $email, array $bookings): void
{
    for ($try = 0; $try < TRIES; $try++) {
        try {
            execute('REPLACE INTO diary.notes VALUES (?, ?)', [$email, json_encode($bookings)]);
            return;
        } catch (mysqli_sql_exception) {
            Database::disconnect();
            sleep(3);
        }
    }
    throw new RuntimeException('the database does not take the diary');
}

function play(string $name, array $customer): int
{
    try {
        $bookings = go_shopping("$name@example.com", $customer);
        echo "$name: " . implode(', then ', array_column($bookings, 'status')) . "\n";
        write_diary("$name@example.com", $bookings);
        return 0;
    } catch (RuntimeException $error) {
        echo "$name: {$error->getMessage()}\n";
        return 1;
    }
}

foreach (CUSTOMERS as $name => $customer) {
    if (pcntl_fork() === 0) {
        exit(play($name, $customer));
    }
}
$failed = false;
while (pcntl_wait($status) > 0) {
    $failed = $failed || $status !== 0;
}
if ($failed) {
    echo "a customer was not served\n";
    exit(1);
}
