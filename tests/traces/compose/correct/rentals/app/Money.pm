# Payments, and what follows from them.
package Money;
use v5.36;
use Exporter 'import';
use Services;

our @EXPORT = qw(open_payment collect settle change_credit owe_refund tell_customer book_money
  end_rental PASS_PRICE);

use constant PASS_PRICE => 1900;

sub tell_customer($id, $body) {
    run('INSERT INTO messages VALUES (?, ?) ON CONFLICT DO NOTHING', $id, $body);
}

sub book_money($payment_id, $amount) {
    run('INSERT INTO ledger (payment_id, amount) VALUES (?, ?)', $payment_id, $amount);
}

sub change_credit($id, $amount, $reason) {
    return unless $amount;
    run('UPDATE customers SET credit = credit + ? WHERE id = ?', $amount, $id);
    run('INSERT INTO credit_entries (customer_id, amount, reason) VALUES (?, ?, ?)',
        $id, $amount, $reason);
}

sub owe_refund($payment_id, $amount) {
    enqueue(refund => $payment_id)
      if run('INSERT INTO refunds (payment_id, amount) VALUES (?, ?) ON CONFLICT DO NOTHING',
        $payment_id, $amount);
}

# Frees the days of a rental that was never picked up, and gives its credit back.
sub end_rental($rental, $status) {
    run('UPDATE rentals SET status = ? WHERE id = ?', $status, $rental->{id});
    change_credit($rental->{customer_id}, $rental->{credit_used}, "rental $rental->{id} ended");
    tell_customer($rental->{customer_id}, "Rental $rental->{id} is $status.");
}

# Notes what is to be paid. The worker collects it if the request does not get that far.
sub open_payment($reference, $kind, $subject, $customer_id, $amount, $days = 0) {
    my $new = row(
        'INSERT INTO payments (reference, kind, subject, customer_id, card, amount, days) '
          . 'SELECT ?, ?, ?, id, card, ?, ? FROM customers WHERE id = ? '
          . 'ON CONFLICT DO NOTHING RETURNING id',
        $reference, $kind, $subject, $amount, $days, $customer_id);
    enqueue(collect => $new->{id}, $kind =~ /renewal|damage/ ? 0 : 15) if $new;
}

sub collect($reference) {
    my $payment = row('SELECT * FROM payments WHERE reference = ?', $reference);
    return unless $payment && $payment->{status} eq 'open';
    my $intent = $payment->{intent};
    unless ($intent) {
        my %form = (
            amount => $payment->{amount}, currency => 'eur', 'metadata[reference]' => $reference,
            capture_method => $payment->{kind} eq 'deposit' ? 'manual' : 'automatic');
        $intent = bank(POST => 'payment_intents', \%form, "create-$reference")->{id}
          or die "the bank made no intent for $reference\n";
        run('UPDATE payments SET intent = ? WHERE id = ?', $intent, $payment->{id});
    }
    my $answer = bank(POST => "payment_intents/$intent/confirm",
        { payment_method => $payment->{card} }, "confirm-$reference");
    die "the bank refused $reference: $answer->{error}{message}\n"
      if $answer->{error} && $answer->{error}{type} ne 'card_error';
    transaction { settle($reference, $answer->{status} // 'requires_payment_method') };
}

my %on_success = (
    rent => sub ($payment) {
        my $rental = row('SELECT * FROM rentals WHERE id = ? FOR UPDATE', $payment->{subject});
        if ($rental->{status} eq 'reserved') {
            run(q{UPDATE rentals SET status = 'confirmed' WHERE id = ?}, $rental->{id});
            tell_customer($rental->{customer_id}, "Rental $rental->{id} is confirmed.");
        } elsif ($rental->{status} =~ /expired|cancelled/ && !bug('late_payment')) {
            owe_refund($payment->{id}, $payment->{amount});
        }
    },
    deposit => sub ($payment) {
        run(q{UPDATE rentals SET status = 'out' WHERE id = ? AND status = 'confirmed'},
            $payment->{subject});
    },
    extension => sub ($payment) {
        run('UPDATE rentals SET last_day = last_day + ? WHERE id = ?',
            $payment->@{qw(days subject)});
    },
    credit => sub ($payment) { change_credit($payment->@{qw(customer_id amount reference)}) },
    pass => sub ($payment) {
        run(q{UPDATE passes SET status = 'active', renews_at = now() + interval '6 s' }
              . q{WHERE id = ? AND status = 'pending'}, $payment->{subject});
    },
    renewal => sub ($payment) {
        tell_customer($payment->{customer_id}, "Thank you for paying $payment->{reference}.");
    },
    damage => sub ($payment) { tell_customer($payment->{customer_id}, 'We billed the damage.') },
);

sub on_failure($payment) {
    my ($kind, $subject) = $payment->@{qw(kind subject)};
    if ($kind eq 'rent') {
        my $rental = row('SELECT * FROM rentals WHERE id = ? FOR UPDATE', $subject);
        end_rental($rental, 'declined') if $rental->{status} eq 'reserved';
    } elsif ($kind eq 'extension') {
        run('UPDATE rentals SET held_until = held_until - ? WHERE id = ?',
            $payment->{days}, $subject);
    } elsif ($kind =~ /pass|renewal/) {
        run(q{UPDATE passes SET status = 'unpaid' WHERE id = ?}, $subject);
    }
}

my %status_of = (
    succeeded => 'paid', requires_capture => 'held', processing => 'processing',
    requires_payment_method => 'failed');

# Applies the bank's word on a payment, once. The caller has begun a transaction.
sub settle($reference, $bank_status) {
    my $lock = bug('settled_twice') ? '' : ' FOR UPDATE';
    my $payment = row("SELECT * FROM payments WHERE reference = ?$lock", $reference);
    return unless $payment && $payment->{status} =~ /^(open|processing)$/;
    my $status = $status_of{$bank_status} // die "unknown status $bank_status\n";
    my $received = $status eq 'paid' ? $payment->{amount} : 0;
    run('UPDATE payments SET status = ?, received = ? WHERE id = ?',
        $status, $received, $payment->{id});
    book_money($payment->{id}, $received) if $received;
    $on_success{ $payment->{kind} }->($payment) if $status =~ /paid|held/;
    on_failure($payment) if $status eq 'failed';
}

1;
