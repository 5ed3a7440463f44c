# Eight customers. After an error or silence they send the same request again. At the end they look at their orders.
use v5.36;
use Common;

my @customers = (
    { name => 'early',       at => 0, product => 'pottery', cards => ['visa'] },
    { name => 'second-card', at => 2, product => 'pottery', cards => [ 'chargeDeclined', 'visa' ] },
    { name => 'late',        at => 4, product => 'pottery', cards => ['visa'] },
    { name => 'cancels',     at => 0, product => 'weaving', cards => ['visa'], cancels => 1 },
    { name => 'leaves',      at => 1, product => 'weaving', cards => ['chargeDeclined'] },
    { name => 'waits-1',     at => 3, product => 'weaving', cards => ['visa'] },
    { name => 'waits-2',     at => 4, product => 'weaving', cards => ['visa'] },
    { name => 'regular',     at => 1, product => 'pass',    debit => 1 },
);

sub think ($seconds) { sleep $seconds + rand }

sub ask ($method, $path, $form = undef, $key = undef) {
    my %headers = ('Content-Type' => 'application/json', $key ? ('Idempotency-Key' => $key) : ());
    for (my $busy = 0; $busy < 60; think(1)) {
        my ($status, $body) = call($method, "http://shop:8000$path", 10, \%headers, $form ? encode_json($form) : '');
        next if $status >= 500 || !$body;
        die "the shop has lost the order of $method $path\n" if $status == 404;
        return ($status, $body) unless $status == 409 && $body->{error} eq 'in progress';
        $busy++;
    }
    die "the shop has said 60 times that $method $path is in progress\n";
}

# Returns the order as the shop has last shown it, if there is one.
sub visit ($customer) {
    my $name = $customer->{name};
    think($customer->{at});
    my ($status, $order);
    for my $try (1 .. 7) {
        think(2) if $try > 1;
        my %form = (cart => "cart-$name", customer => $name, product => $customer->{product});
        ($status, $order) = ask(POST => '/orders', \%form);
        last if $status == 200;
    }
    return if $status != 200;
    my $path = "/orders/$order->{id}";
    for my $method ($customer->{debit} ? 'pm_usBankAccount' : map { "pm_card_$_" } $customer->{cards}->@*) {
        think(0.5);
        ($status, my $answer) = ask(POST => "$path/pay", { method => $method }, "$name-$method");
        $order = $answer, last if $status == 200;
    }
    return $order if $status != 200;
    think(2), (undef, $order) = ask(GET => $path) while $order->{status} eq 'held';
    return $order unless $customer->{cancels} && $order->{status} eq 'paid';
    think(3);
    ($status, $order) = ask(POST => "$path/cancel", {});
    return $status == 200 ? $order : die "the paid order of $name cannot be cancelled\n";
}

for my $customer (@customers) {
    next if open($customer->{pipe}, '-|') // die "fork: $!\n";
    srand;
    print encode_json(visit($customer) // {});
    exit;
}
for my $customer (@customers) {
    my $text = readline $customer->{pipe};
    close $customer->{pipe} or exit 1;
    $customer->{told} = decode_json($text);
    say "$customer->{name}: ", $customer->{told}{status} // 'sold out';
}

my $undone = qr/cancelled|refunded|by_hand/;
my %may_become = (held => qr/held|expired/, expired => qr/expired|paid/, paid => qr/paid/);
for my $told (grep { $_->{id} } map { $_->{told} } @customers) {
    my (undef, $order) = ask(GET => "/orders/$told->{id}");
    die "order $told->{id} now belongs to another customer\n" if $order->{cart} ne $told->{cart};
    die "order $told->{id} was $told->{status}, but is $order->{status} now\n"
        if $order->{status} !~ ($may_become{ $told->{status} } // $undone);
}
