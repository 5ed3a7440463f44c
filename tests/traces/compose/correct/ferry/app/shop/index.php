<?php
require __DIR__ . '/bootstrap.php';

function field(string $name, string $pattern = '/^\w{1,40}$/D'): string
{
    $value = $_POST[$name] ?? null;
    return is_string($value) && preg_match($pattern, $value) ? $value : throw new Rejected("bad $name", 400);
}

function checkout(): array
{
    $method = field('method');
    $id = place_booking(
        field('token'),
        field('email', '/^[\w.-]{1,39}@[\w.-]{1,40}$/D'),
        field('crossing'),
        (int) field('seats', '/^[1-9]$/D'),
    );
    pay_booking($id, $method);
    return show_booking($id);
}

function booking_page(string $verb, string $id, string $page): array
{
    match ([$verb, $page]) {
        ['GET', ''] => null,
        ['GET', '/confirmed'] => check_payment($id),
        ['POST', '/pay'] => pay_booking($id, field('method')),
        ['POST', '/returns'] => return_ticket($id, field('ticket')),
        default => throw new Rejected('no such page', 404),
    };
    return show_booking($id);
}

function route(string $verb, string $path): ?array
{
    if (preg_match('#^/bookings/(\w+)(/\w+)?$#', $path, $parts)) {
        return booking_page($verb, $parts[1], $parts[2] ?? '');
    }
    return match ("$verb $path") {
        'GET /crossings' => rows('SELECT id, fare, seats_left FROM crossings'),
        'POST /checkout' => checkout(),
        'POST /webhook' => receive_webhook(file_get_contents('php://input'), $_SERVER['HTTP_STRIPE_SIGNATURE'] ?? ''),
        default => throw new Rejected('no such page', 404),
    };
}

header('Content-Type: application/json');
try {
    echo json_encode(route($_SERVER['REQUEST_METHOD'], parse_url($_SERVER['REQUEST_URI'], PHP_URL_PATH)));
} catch (Rejected $error) {
    http_response_code($error->getCode());
    echo json_encode(['error' => $error->getMessage()]);
} catch (BankError | mysqli_sql_exception $error) {
    error_log($error->getMessage());
    http_response_code(503);
    echo json_encode(['error' => 'please try again']);
}
