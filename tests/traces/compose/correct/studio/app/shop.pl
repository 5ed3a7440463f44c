# The web server, which owns the database. An order goes one of these ways:
#   held -> expired
#   held -> paid -> cancelled -> refunded -> by_hand     by_hand: the bank cannot refund it, so the staff take over
use v5.36;
use Common;
use Digest::SHA 'hmac_sha256_hex';
use Server;

set_up(bug('unsynced_commit') ? 'NORMAL' : 'FULL', <<'SQL');
CREATE TABLE IF NOT EXISTS products (name TEXT PRIMARY KEY, price INT, hold INT, lessons INT, stock INT, free INT);
CREATE TABLE IF NOT EXISTS orders (id INTEGER PRIMARY KEY, cart TEXT UNIQUE, customer TEXT, product TEXT, amount INT,
    status TEXT, deadline INT, intent TEXT, tries INT DEFAULT 0, revision INT, changed INT);
CREATE TABLE IF NOT EXISTS wallets (customer TEXT PRIMARY KEY, lessons INT);
CREATE TABLE IF NOT EXISTS requests (key TEXT PRIMARY KEY, started INT, status INT, body TEXT);
INSERT OR IGNORE INTO products VALUES
    ('pottery', 4500, 10, 0, 2, 2), ('weaving', 3800, 10, 0, 2, 2), ('pass', 9000, 30, 5, 20, 20);
SQL

sub order ($id) { row('SELECT * FROM orders WHERE id = ?', $id) }
sub product ($name) { row('SELECT * FROM products WHERE name = ?', $name) }
sub takes_stock ($status) { $status eq 'held' || $status eq 'paid' ? 1 : 0 }

# Changes the status, and the stock with it. Only within a transaction.
sub move ($order, $status) {
    my $freed = takes_stock($order->{status}) - takes_stock($status);
    sql('UPDATE products SET free = free + ? WHERE name = ?', $freed, $order->{product});
    sql('UPDATE orders SET status = ?, changed = ?, revision = (SELECT ifnull(max(revision), 0) + 1 FROM orders)
         WHERE id = ?', $status, time, $order->{id});
}

sub credit ($order) {
    my $lessons = product($order->{product})->{lessons} or return;
    sql('INSERT INTO wallets VALUES (?, ?) ON CONFLICT DO UPDATE SET lessons = lessons + excluded.lessons',
        $order->{customer}, $lessons);
}

sub settle ($id, $intent, $by_event = 0) {
    transaction(sub {
        my $order = order($id);
        return unless $order && ($order->{intent} // '') eq $intent;
        my $open = $order->{status} eq 'held';
        $open = 1 if bug('payable_after_expiry') && $order->{status} eq 'expired';
        $open = 1 if bug('late_success') && $by_event && $order->{status} ne 'paid';
        move($order, 'paid') if $open;
        credit($order) if $open || bug('credit_per_event') && $by_event;
    });
}

sub book ($form) {
    my $before = product($form->{product}) or return (404, { error => 'no such product' });
    transaction(sub {
        my $known = row('SELECT * FROM orders WHERE cart = ?', $form->{cart});
        return (200, $known) if $known;
        my $product = bug('last_seat_race') ? $before : product($form->{product});
        return (409, { error => 'sold out' }) if $product->{free} < 1;
        sql("INSERT INTO orders (cart, customer, product, amount, status, deadline) VALUES (?, ?, ?, ?, 'new', ?)",
            $form->@{qw(cart customer product)}, $product->{price}, time + $product->{hold});
        my $order = row('SELECT * FROM orders WHERE cart = ?', $form->{cart});
        move($order, 'held');
        return (200, order($order->{id}));
    });
}

# Returns the intent, or nothing if the card is declined. Dies if the result is unknown.
sub post_intent ($order, $path, $form, $key) {
    my ($status, $body) = bank(POST => $path, $form, "$key-$order->{tries}");
    return $body if $status == 200 && $body;
    return if $status == 402;
    sql('UPDATE orders SET tries = tries + 1 WHERE id = ?', $order->{id}) if key_is_spent($status, $body);
    die "the bank says $status to POST $path\n";
}

# The intent is stored before it is confirmed. So an order has only one that can be paid, and the worker knows it.
sub pay ($order, $method, $key) {
    my $id = $order->{id};
    return (200, $order) if $order->{status} ne 'held';
    my $intent;
    if (!$order->{intent}) {
        my %form = (amount => $order->{amount}, currency => 'eur', 'metadata[order]' => $id);
        $intent = post_intent($order, 'payment_intents', \%form, "intent-$order->{cart}");
        sql("UPDATE orders SET intent = ? WHERE id = ? AND status = 'held' AND intent IS NULL", $intent->{id}, $id);
        $order = order($id);
        return (200, $order) if $order->{status} ne 'held';
    }
    $intent = bank_get("payment_intents/$order->{intent}") unless $intent && $intent->{id} eq $order->{intent};
    if ($intent->{status} =~ /^requires_(payment_method|confirmation)$/) {
        my $path = "payment_intents/$intent->{id}/confirm";
        $intent = eval { post_intent($order, $path, { payment_method => $method }, "confirm-$key") };
        if (my $error = $@) {
            die $error unless bug('error_means_unpaid');
            transaction(sub { my $now = order($id); move($now, 'expired') if $now->{status} eq 'held' });
            return (200, order($id));
        }
        return (402, { error => 'declined' }) unless $intent;
    }
    settle($id, $intent->{id}) if $intent->{status} eq 'succeeded';
    return (200, order($id));
}

# Repeats the first answer under a key. A request that has not answered within ten seconds is taken over.
sub once ($key, $work) {
    my @answer = transaction(sub {
        my $seen = row('SELECT * FROM requests WHERE key = ?', $key);
        return ($seen->{status}, decode_json($seen->{body})) if $seen && $seen->{status};
        return (409, { error => 'in progress' }) if $seen && (abs(time - $seen->{started}) < 10 || bug('stuck_key'));
        sql('REPLACE INTO requests (key, started) VALUES (?, ?)', $key, time);
        return;
    });
    return @answer if @answer;
    my ($status, $body) = eval { $work->() };
    if (my $error = $@) {
        sql('DELETE FROM requests WHERE key = ? AND status IS NULL', $key);
        die $error;
    }
    sql('UPDATE requests SET status = ?, body = ? WHERE key = ? AND status IS NULL', $status, encode_json($body), $key);
    return ($status, $body);
}

sub cancel ($id) {
    transaction(sub {
        my $order = order($id);
        return (409, { error => 'not possible' }) if $order->{status} =~ /held|expired/ || $order->{product} eq 'pass';
        $order->{status} = 'paid' if bug('cancel_twice');    # it does not look whether the seat is free already
        move($order, 'cancelled') if $order->{status} eq 'paid';
        return (200, order($id));
    });
}

# What the worker has found out. It counts only if the order still has the intent that the worker saw.
sub report ($id, $form) {
    my ($status, $intent) = ($form->{status}, $form->{intent} // '');
    my %from = (expired => qr/held/, refunded => qr/cancelled/, by_hand => qr/cancelled|refunded/);
    $status eq 'paid' ? settle($id, $intent) : transaction(sub {
        my $order = order($id);
        move($order, $status) if ($order->{intent} // '') eq $intent && $order->{status} =~ $from{$status};
    });
    return (200, order($id));
}

sub event ($request) {
    my %signed = ($request->{headers}{'stripe-signature'} // '') =~ /(\w+)=(\w+)/g;
    my $sent = $signed{t} // 0;
    my $genuine = ($signed{v1} // '') eq hmac_sha256_hex("$sent.$request->{body}", 'whsec_test');
    return (400, { error => 'bad signature' }) unless $genuine && abs(time - $sent) < 300;
    my $event = decode_json($request->{body});
    my $object = $event->{data}{object};
    settle($object->{metadata}{order}, $object->{id}, 1) if $event->{type} eq 'payment_intent.succeeded';
    return (200, {});
}

sub orders ($where, @values) { (200, [ sql("SELECT * FROM orders WHERE $where ORDER BY revision", @values) ]) }

serve(6, sub ($request) {
    my $line = $request->{line};
    return event($request) if $line eq 'POST /events';
    my $form = decode_json($request->{body} || '{}');
    return book($form) if $line eq 'POST /orders';
    return orders("status = 'cancelled' OR status = 'held' AND deadline < ?", time) if $line eq 'GET /due';
    return orders('revision > ?', $1) if $line =~ m{^GET /changes\?after=(\d+)$};
    return orders('changed >= ?', $1) if $line =~ m{^GET /changes\?since=(\d+)$};
    if ($line eq 'GET /books') {
        return transaction(sub { (200, { map { $_ => [ sql("SELECT * FROM $_") ] } qw(products orders wallets) }) });
    }
    my ($method, $id, $action) = $line =~ m{^(\w+) /orders/(\d+)(.*)};
    my $order = $id && order($id) or return (404, { error => 'not found' });
    return (200, $order) if "$method$action" eq 'GET';
    return cancel($id) if "$method$action" eq 'POST/cancel';
    return report($id, $form) if "$method$action" eq 'POST/report';
    return (404, { error => 'not found' }) if "$method$action" ne 'POST/pay';
    my $key = $request->{headers}{'idempotency-key'} or return (400, { error => 'no idempotency key' });
    return once($key, sub { pay($order, $form->{method}, $key) });
});
