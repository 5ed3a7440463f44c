# Ends holds that are overdue, refunds cancelled orders, and looks for refunds that have failed. It stores nothing.
use v5.36;
use Common;

my %tries;    # by order; after a restart the spent keys are passed again

sub report ($id, $intent, $status) { shop(POST => "/orders/$id/report", { intent => $intent, status => $status }) }

# The seat is given away only when the payment can no longer succeed.
sub end_hold ($order) {
    return 'expired' unless $order->{intent};
    my $path = "payment_intents/$order->{intent}";
    my $state = bank_get($path)->{status};
    return 'paid' if $state eq 'succeeded';
    return 'expired' if $state eq 'canceled' || bug('payable_after_expiry');
    return if $state eq 'processing';
    my ($status, $intent) = bank(POST => "$path/cancel");
    return $status == 200 && $intent && $intent->{status} eq 'canceled' ? 'expired' : undef;
}

# A refund is always in full, so the bank refuses a second one even under a new key.
sub refund ($order) {
    my ($id, $intent) = $order->@{qw(id intent)};
    return 'refunded' if bank_get("refunds?payment_intent=$intent")->@*;
    my %form = (payment_intent => $intent, 'metadata[order]' => $id, 'metadata[refund]' => $id);
    my ($status, $body) = bank(POST => 'refunds', \%form, "refund-$order->{cart}-" . ($tries{$id} // 0));
    return 'refunded' if $status == 200 || bug('refund_assumed');
    $tries{$id}++ if key_is_spent($status, $body);
    my $disputed = $body && ($body->{error}{code} // '') =~ /^(charge_disputed|refund_disputed_payment)$/;
    return $disputed && !bank_get("refunds?payment_intent=$intent")->@* ? 'by_hand' : undef;
}

sub work_off () {
    for my $order (shop(GET => '/due')->@*) {
        eval {
            my $status = $order->{status} eq 'held' ? end_hold($order) : refund($order);
            report($order->@{qw(id intent)}, $status) if $status;
            1;
        } or print "order $order->{id}: $@";
    }
}

sub find_failed_refunds () {
    for my $refund (grep { $_->{status} eq 'failed' } bank_get('refunds?limit=100')->@*) {
        report($refund->{metadata}{order}, $refund->{payment_intent}, 'by_hand');
    }
}

for (my $round = 1; ; $round++) {
    eval { work_off(); 1 } or print $@;
    eval { find_failed_refunds(); 1 } or print $@ if $round % 5 == 0;
    sleep 2;
}
