# The shop's pages and forms, as JSON.
use v5.36;
use Digest::SHA 'hmac_sha256_hex';
use JSON::XS;
use List::Util 'min';
use Money;
use Plack::Request;
use Services;

sub refuse($status, $why) { die { status => $status, error => $why } }

sub customer_of($request) {
    my $session = $request->header('Authorization') // refuse(401, 'sign in first');
    my $id = eval { redis(get => "session:$session") };
    return $id if $id;
    my $found = row('SELECT id FROM customers WHERE session = ?', $session)
      // refuse(401, 'sign in first');
    eval { redis(setex => "session:$session", 3600, $found->{id}) };
    return $found->{id};
}

sub rental_of($me, $id, $lock = '') {
    row("SELECT * FROM rentals WHERE id = ? AND customer_id = ?$lock", $id, $me)
      // refuse(404, 'no such rental');
}

sub is_taken($item_id, $from, $to) {
    row(q{SELECT id FROM rentals WHERE item_id = ? AND first_day <= ? AND held_until >= ? }
          . q{AND status IN ('reserved', 'confirmed', 'out', 'returned')}, $item_id, $to, $from);
}

sub sign_up($, $form) {
    row('INSERT INTO customers (name, session, card) VALUES (?, ?, ?) '
          . 'ON CONFLICT (name) DO UPDATE SET name = excluded.name RETURNING session',
        $form->{name}, fresh_token(), $form->{card});
}

# A page is cached under the catalogue's edition. A change of a price ends the edition, so what a
# slow reader stores afterwards is never read.
sub page_key($id) {
    return "item:$id" if bug('stale_price');
    my $edition = redis(get => 'edition');
    redis(setnx => 'edition', $edition = fresh_token()) unless $edition;
    return "item:$id:$edition";
}

sub show_item($, $, $id) {
    my $key = eval { page_key($id) };
    my $page = $key && eval { redis(get => $key) };
    return decode_json($page) if $page;
    my $item = row('SELECT * FROM items WHERE id = ?', $id) // refuse(404, 'no such item');
    eval { redis(setex => $key, 86400, JSON::XS->new->canonical->encode($item)) } if $key;
    return $item;
}

sub set_price($, $form, $id) {
    transaction {
        run('UPDATE items SET price = ? WHERE id = ?', $form->{price}, $id);
        enqueue(clear_cache => $id);
    };
    return {};
}

sub book($me, $form) {
    my ($token, $from, $days) = $form->@{qw(token first_day days)};
    my $to = $from + $days - 1;
    my $id = transaction {
        my $lock = bug('double_booking') ? '' : ' FOR UPDATE';
        my $item = row("SELECT id, price FROM items WHERE id = ?$lock", $form->{item});
        my $known = row('SELECT id FROM rentals WHERE token = ?', $token);
        return $known->{id} if $known;
        return if is_taken($item->{id}, $from, $to);
        my $pass = row(q{SELECT id FROM passes WHERE customer_id = ? AND status = 'active'}, $me);
        my $daily = $pass ? int($item->{price} * 4 / 5) : $item->{price};
        my $credit = row('SELECT credit FROM customers WHERE id = ? FOR UPDATE', $me)->{credit};
        my $used = min($credit, int($daily * $days / 2));    # credit pays half at most
        my $new = row(
            'INSERT INTO rentals (token, customer_id, item_id, first_day, days, last_day, '
              . 'held_until, daily, credit_used) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?) RETURNING id',
            $token, $me, $item->{id}, $from, $days, $to, $to, $daily, $used)->{id};
        change_credit($me, -$used, "rental $new");
        open_payment("rent-$new", rent => $new, $me, $daily * $days - $used);
        return $new;
    };
    refuse(409, 'these days are taken') unless $id;
    collect("rent-$id");
    return rental_of($me, $id);
}

sub pick_up($me, $, $id) {
    transaction {
        my $rental = rental_of($me, $id, ' FOR UPDATE');
        return unless $rental->{status} eq 'confirmed';
        my $item = row('SELECT deposit FROM items WHERE id = ?', $rental->{item_id});
        open_payment("deposit-$id", deposit => $id, $me, $item->{deposit});
    };
    collect("deposit-$id");
    return rental_of($me, $id);
}

sub extend($me, $form, $id) {
    my ($reference, $days) = ("extension-$form->{token}", $form->{days});
    my $granted = transaction {
        my $item_id = rental_of($me, $id)->{item_id};
        row('SELECT id FROM items WHERE id = ? FOR UPDATE', $item_id);
        my $rental = rental_of($me, $id, ' FOR UPDATE');
        return 1 if row('SELECT id FROM payments WHERE reference = ?', $reference);
        my $until = $rental->{held_until};
        return 0 if $rental->{status} ne 'out' || is_taken($item_id, $until + 1, $until + $days);
        run('UPDATE rentals SET held_until = ? WHERE id = ?', $until + $days, $id);
        open_payment($reference, extension => $id, $me, $days * $rental->{daily}, $days);
        return 1;
    };
    refuse(409, 'it cannot be extended') unless $granted;
    collect($reference);
    return rental_of($me, $id);
}

sub rent_payment($id) {
    row(q{SELECT id, amount FROM payments WHERE kind = 'rent' AND subject = ?}, $id);
}

# Who comes back early gets one day's rent back.
sub take_back($me, $form, $id) {
    transaction {
        my $rental = rental_of($me, $id, ' FOR UPDATE');
        return unless $rental->{status} eq 'out';
        run(q{UPDATE rentals SET status = 'returned', damage = ? WHERE id = ?},
            $form->{damage} // 0, $id);
        owe_refund(rent_payment($id)->{id}, $rental->{daily}) if $form->{early};
        enqueue(deposit => $id);
    };
    return rental_of($me, $id);
}

sub cancel($me, $, $id) {
    transaction {
        my $rental = rental_of($me, $id, bug('credit_twice') ? '' : ' FOR UPDATE');
        return unless $rental->{status} =~ /reserved|confirmed/;
        return if row('SELECT id FROM payments WHERE reference = ?', "deposit-$id");
        end_rental($rental, 'cancelled');
        owe_refund(rent_payment($id)->@{qw(id amount)}) if $rental->{status} eq 'confirmed';
    };
    return rental_of($me, $id);
}

sub buy_credit($me, $form) {
    my $reference = "credit-$form->{token}";
    transaction { open_payment($reference, credit => $me, $me, $form->{amount}) };
    collect($reference);
    return {};
}

# A customer may hold several passes, as for a family. After an error the form is shown again.
sub subscribe($me, $form) {
    my $pass = eval {
        my $id = transaction {
            my $id = row('INSERT INTO passes (token, customer_id) VALUES (?, ?) '
                  . 'ON CONFLICT (token) DO UPDATE SET token = excluded.token RETURNING id',
                $form->{token}, $me)->{id};
            open_payment("pass-$id-1", pass => $id, $me, PASS_PRICE);
            return $id;
        };
        collect("pass-$id-1");
        row('SELECT id, status FROM passes WHERE id = ?', $id);
    };
    return $pass if $pass;
    warn "subscribe: $@";
    my $token = bug('second_pass') ? fresh_token() : $form->{token};
    die { status => 503, error => 'please try again', token => $token };
}

sub cancel_pass($me, $, $id) {
    run(q{UPDATE passes SET status = 'cancelled', billed_at_cancel = billed }
          . q{WHERE id = ? AND customer_id = ? AND status = 'active'}, $id, $me);
    return {};
}

sub change_card($me, $form) {
    run('UPDATE customers SET card = ? WHERE id = ?', $form->{card}, $me);
    return {};
}

sub show_account($me, $) {
    return {
        row('SELECT name, credit FROM customers WHERE id = ?', $me)->%*,
        messages => [ rows('SELECT body FROM messages WHERE customer_id = ?', $me) ] };
}

sub webhook($request, $event) {
    my %signed = map { split /=/, $_, 2 } split /,/, $request->header('Stripe-Signature') // '';
    my $expected = hmac_sha256_hex(($signed{t} // '') . '.' . $request->content, 'whsec_test');
    refuse(400, 'wrong signature') unless ($signed{v1} // '') eq $expected;
    my $intent = $event->{data}{object};
    my $is_new = sub { run('INSERT INTO events VALUES (?) ON CONFLICT DO NOTHING', $event->{id}) };
    my $apply = sub { settle($intent->{metadata}{reference}, $intent->{status}) };
    if (bug('event_marked_early')) {
        transaction { $apply->() } if $is_new->();
    } else {
        transaction { $apply->() if $is_new->() };
    }
    return {};
}

# A public route gets the request, any other the customer's id.
my @routes = (
    [ 'POST /customers',                \&sign_up,   'public' ],
    [ 'POST /webhooks',                 \&webhook,   'public' ],
    [ 'GET /items/(\d+)',               \&show_item, 'public' ],
    [ 'PUT /office/items/(\d+)',        \&set_price, 'public' ],
    [ 'GET /account',                   \&show_account ],
    [ 'PUT /account/card',              \&change_card ],
    [ 'POST /account/credit',           \&buy_credit ],
    [ 'POST /rentals',                  \&book ],
    [ 'GET /rentals/(\d+)',             sub ($me, $, $id) { rental_of($me, $id) } ],
    [ 'POST /rentals/(\d+)/pickup',     \&pick_up ],
    [ 'POST /rentals/(\d+)/extensions', \&extend ],
    [ 'POST /rentals/(\d+)/return',     \&take_back ],
    [ 'POST /rentals/(\d+)/cancel',     \&cancel ],
    [ 'GET /passes/new',                sub (@) { return { token => fresh_token() } } ],
    [ 'POST /passes',                   \&subscribe ],
    [ 'POST /passes/(\d+)/cancel',      \&cancel_pass ],
);

sub dispatch($request) {
    for my $route (@routes) {
        my ($pattern, $action, $public) = @$route;
        next unless ($request->method . ' ' . $request->path) =~ /^$pattern$/;
        my @ids = @{^CAPTURE};
        my $form = decode_json($request->content || '{}');
        return $action->($public ? $request : customer_of($request), $form, @ids);
    }
    refuse(404, 'no such page');
}

my $json = JSON::XS->new->canonical;

sub ($environment) {
    my ($status, $page) = (200, scalar eval { dispatch(Plack::Request->new($environment)) });
    unless ($page) {
        warn "$environment->{PATH_INFO}: $@" unless ref $@;
        $page = ref $@ eq 'HASH' ? $@ : { status => 500, error => 'something went wrong' };
        $status = $page->{status};
    }
    my $body = $json->encode($page);
    return [ $status, [ 'Content-Type', 'application/json', 'Content-Length', length $body ],
        [$body] ];
};
