# Compares the shop's books with the bank and the door. Late work has two minutes to come right.
use v5.36;
use Common;
use List::Util 'sum0';

# Dies with the first problem.
sub check () {
    my $books = shop(GET => '/books');
    my ($intents, $refunds, $disputes) = map { bank_get("$_?limit=100") } qw(payment_intents refunds disputes);
    my @charges = grep { $_->{amount_received} } @$intents;
    my @orders = $books->{orders}->@*;
    my @paid = grep { $_->{status} eq 'paid' } @orders;

    for my $charge (@charges) {
        die "$charge->{id} is paid, but has no order\n" unless grep { ($_->{intent} // '') eq $charge->{id} } @orders;
    }
    for my $order (@orders) {
        my ($id, $status, $amount, $intent) = ($order->@{qw(id status amount)}, $order->{intent} // '');
        die "order $id is still $status\n" if $status eq 'held' || $status eq 'cancelled';
        my $charged = sum0 map { $_->{amount_received} } grep { $_->{metadata}{order} == $id } @charges;
        die "order $id is $status, but $charged is charged\n" if $charged != ($status eq 'expired' ? 0 : $amount);
        my @own = grep { $_->{payment_intent} eq $intent } @$refunds;
        my $back = sum0 map { $_->{amount} } grep { $_->{status} ne 'failed' } @own;
        die "order $id is $status, but $back is refunded\n" if $back != ($status eq 'refunded' ? $amount : 0);
        die "order $id is left to the staff without a reason\n"
            if $status eq 'by_hand' && !@own && !grep { $_->{payment_intent} eq $intent } @$disputes;
    }
    my %lessons;
    for my $product ($books->{products}->@*) {
        my ($name, $stock, $free) = $product->@{qw(name stock free)};
        my $sold = my @sold = grep { $_->{product} eq $name } @paid;
        die "$name is sold $sold times, but has $stock places\n" if $sold > $stock;
        die "$name has $free of $stock places free, but $sold are sold\n" if $free != $stock - $sold;
        $lessons{ $_->{customer} } += $product->{lessons} for @sold;
    }
    my %wallets = map { $_->@{qw(customer lessons)} } $books->{wallets}->@*;
    for my $customer (sort keys %lessons, keys %wallets) {
        my ($has, $bought) = ($wallets{$customer} // 0, $lessons{$customer} // 0);
        die "a wallet has $has lessons, but $bought are paid for\n" if $has != $bought;
    }
    my ($status, $guests) = call(GET => 'http://door:8000/guests', 5);
    die "the door says $status\n" if $status != 200;
    my ($listed, $wanted) = map { join ' ', sort map { $_->{id} } @$_ } $guests, \@paid;
    die "the door admits the orders ($listed), but ($wanted) are paid\n" if $listed ne $wanted;
}

my $problem;
for (1 .. 40) {
    say('the books agree with the bank and the door'), exit if eval { check(); 1 };
    $problem = $@ unless $problem && $@ =~ /^the bank says/;
    sleep 3;
}
die $problem;
