# Runs jobs, renews passes and ends unpaid reservations. A job that fails is run again.
use v5.36;
use Money;
use Services;

use constant PERIODS => 3;    # a pass ends with the season

$SIG{PIPE} = 'IGNORE';

sub refund($payment_id) {
    my $refund = row('SELECT r.*, p.intent FROM refunds r JOIN payments p ON p.id = r.payment_id '
          . 'WHERE p.id = ? AND r.bank_id IS NULL', $payment_id) or return;
    my %form = (
        payment_intent => $refund->{intent}, amount => $refund->{amount},
        'metadata[refund]' => $refund->{id});
    my $answer = eval { bank(POST => 'refunds', \%form, "refund-$refund->{id}") };
    unless ($answer && $answer->{id}) {
        my $error = $@ || "refund refused: $answer->{error}{message}\n";
        transaction {
            run('DELETE FROM refunds WHERE id = ?', $refund->{id});
            run('INSERT INTO refunds (payment_id, amount) VALUES (?, ?)',
                $payment_id, $refund->{amount});
        } if bug('refund_new_key');
        die $error;
    }
    transaction {
        book_money($payment_id, -$refund->{amount})
          if run('UPDATE refunds SET bank_id = ? WHERE id = ? AND bank_id IS NULL',
            $answer->{id}, $refund->{id});
    };
}

# Keeps as much of a deposit as the damage costs, and releases the rest.
sub close_deposit($rental_id) {
    my $deposit = row(q{SELECT p.*, r.damage FROM payments p JOIN rentals r ON r.id = p.subject }
          . q{WHERE p.kind = 'deposit' AND p.status = 'held' AND r.id = ?}, $rental_id) or return;
    my ($path, $damage) = ("payment_intents/$deposit->{intent}", $deposit->{damage});
    my $intent = $damage
      ? bank(POST => "$path/capture", { amount_to_capture => $damage })
      : bank(POST => "$path/cancel");
    # A refusal may mean that an earlier try has worked.
    $intent = bank(GET => $path) if $intent->{error} && !bug('already_captured');
    my $kept = $intent->{amount_received} // 0;
    transaction {
        run(q{UPDATE payments SET status = 'closed', received = ? WHERE id = ? AND status = 'held'},
            $kept, $deposit->{id}) or return;
        book_money($deposit->{id}, $kept) if $kept;
        open_payment("damage-$rental_id", damage => $rental_id, $deposit->{customer_id}, $damage)
          if $damage && !$kept;
        tell_customer($deposit->{customer_id}, "The deposit of rental $rental_id is settled.");
    };
}

my %jobs = (
    refund => \&refund,
    deposit => \&close_deposit,
    collect => sub ($id) {
        my $open = row(q{SELECT reference FROM payments WHERE id = ? AND status = 'open'}, $id);
        collect($open->{reference}) if $open;
    },
    clear_cache => sub ($id) { redis(del => bug('stale_price') ? "item:$id" : 'edition') },
);

sub run_jobs() {
    my @due = rows(q{UPDATE jobs SET run_at = now() + interval '8 s' WHERE run_at <= now() }
          . 'RETURNING id, kind, subject');
    for my $job (@due) {
        eval {
            $jobs{ $job->{kind} }->($job->{subject});
            run('DELETE FROM jobs WHERE id = ?', $job->{id});
            1;
        } or warn "$job->{kind} $job->{subject}: $@";
    }
}

sub renew_passes() {
    my @due = rows(q{SELECT * FROM passes WHERE status = 'active' AND renews_at <= now() }
          . 'AND billed < ? ORDER BY id', PERIODS);
    my $still_active = bug('renewed_after_cancel') ? '' : q{ AND status = 'active'};
    for my $pass (@due) {
        my ($id, $period) = ($pass->{id}, $pass->{billed} + 1);
        transaction {
            open_payment("pass-$id-$period", renewal => $id, $pass->{customer_id}, PASS_PRICE)
              if run(q{UPDATE passes SET billed = ?, renews_at = now() + interval '6 s' }
                  . "WHERE id = ? AND billed = ?$still_active", $period, $id, $pass->{billed});
        };
    }
}

sub expire_reservations() {
    for my $old (rows(q{SELECT id FROM rentals WHERE status = 'reserved' AND expires_at < now()})) {
        transaction {
            my $rental = row('SELECT * FROM rentals WHERE id = ? FOR UPDATE', $old->{id});
            end_rental($rental, 'expired') if $rental->{status} eq 'reserved';
        };
    }
}

while (1) {
    for my $task (\&renew_passes, \&expire_reservations, \&run_jobs) {
        eval { $task->(); 1 } or warn "worker: $@";
    }
    sleep 1;
}
