# Waits for pending work, then compares the books with themselves, the bank and the pages.
use v5.36;
use HTTP::Tiny;
use JSON::XS;
use Services;

$SIG{PIPE} = 'IGNORE';

sub patiently($work) {
    for (1 .. 20) {
        my @result;
        return @result if eval { @result = $work->(); 1 };
        sleep 2;
    }
    die "the audit cannot read: $@";
}

sub query($sql) { patiently(sub { rows($sql) }) }

my $pending = q{
    SELECT 'job ' || kind AS what FROM jobs
    UNION ALL SELECT 'payment ' || reference FROM payments WHERE status IN ('open', 'processing')
    UNION ALL SELECT 'rental ' || id FROM rentals WHERE status = 'reserved'
    UNION ALL SELECT 'pass ' || id FROM passes WHERE status = 'active' AND billed < 3};
my @waiting;
for (1 .. 60) {
    @waiting = query($pending) or last;
    sleep 4;
}
my @problems = map { "never finished: $_->{what}" } @waiting;

my %rules = (
    'two rentals share an item' => q{
        SELECT a.id FROM rentals a JOIN rentals b ON a.item_id = b.item_id AND a.id < b.id
        WHERE a.first_day <= b.last_day AND b.first_day <= a.last_day
          AND a.status IN ('confirmed', 'out', 'returned')
          AND b.status IN ('confirmed', 'out', 'returned')},
    'a rental has other days than were paid' => q{
        SELECT id FROM rentals r WHERE last_day - first_day + 1 <> days + (
          SELECT coalesce(sum(days), 0) FROM payments
          WHERE kind = 'extension' AND subject = r.id AND status = 'paid')},
    'a rental was not paid' => q{
        SELECT r.id FROM rentals r JOIN payments p ON p.kind = 'rent' AND p.subject = r.id
        WHERE r.status IN ('confirmed', 'out', 'returned')
          AND p.received + r.credit_used <> r.daily * r.days},
    'money was kept for a rental that did not take place' => q{
        SELECT r.id FROM rentals r JOIN payments p ON p.kind = 'rent' AND p.subject = r.id
        LEFT JOIN refunds f ON f.payment_id = p.id AND f.bank_id IS NOT NULL
        WHERE r.status IN ('expired', 'cancelled', 'declined')
          AND p.received <> coalesce(f.amount, 0)},
    'a deposit is held after the return' => q{
        SELECT r.id FROM rentals r JOIN payments p ON p.kind = 'deposit' AND p.subject = r.id
        WHERE r.status = 'returned' AND p.status <> 'closed'},
    'the damage of a rental was not billed once' => q{
        SELECT id FROM rentals r WHERE damage <> (SELECT coalesce(sum(received), 0) FROM payments
          WHERE kind IN ('deposit', 'damage') AND subject = r.id)},
    'a customer has other credit than was bought and spent' => q{
        SELECT id FROM customers c WHERE credit <>
          (SELECT coalesce(sum(received), 0) FROM payments WHERE kind = 'credit' AND subject = c.id)
          - (SELECT coalesce(sum(credit_used), 0) FROM rentals
             WHERE customer_id = c.id AND status IN ('reserved', 'confirmed', 'out', 'returned'))
          OR credit <>
          (SELECT coalesce(sum(amount), 0) FROM credit_entries WHERE customer_id = c.id)},
    'the ledger differs from a payment' => q{
        SELECT p.id FROM payments p
        LEFT JOIN refunds f ON f.payment_id = p.id AND f.bank_id IS NOT NULL
        WHERE received - coalesce(f.amount, 0) <>
          (SELECT coalesce(sum(amount), 0) FROM ledger WHERE payment_id = p.id)},
    'a customer who asked for one pass pays for more' => q{
        SELECT customer_id AS id FROM passes GROUP BY customer_id HAVING count(*) > 1},
    'a pass was billed after its cancellation' => q{
        SELECT id FROM passes WHERE billed > billed_at_cancel},
    'a pass has other periods than payments' => q{
        SELECT id FROM passes s WHERE billed <>
          (SELECT count(*) FROM payments WHERE kind IN ('pass', 'renewal') AND subject = s.id)},
);
for my $rule (sort keys %rules) {
    push @problems, map { "$rule: $_->{id}" } query($rules{$rule});
}

sub at_bank($what) { patiently(sub { bank(GET => "$what?limit=100")->{data}->@* }) }

my (%difference, %reference_of);
for my $intent (at_bank('payment_intents')) {
    my $reference = $reference_of{ $intent->{id} } = $intent->{metadata}{reference};
    $difference{$reference} += $intent->{amount_received};
}
$difference{ $reference_of{ $_->{payment_intent} } } -= $_->{amount} for at_bank('refunds');
$difference{ $_->{reference} } -= $_->{amount}
  for query('SELECT reference, l.amount FROM ledger l JOIN payments p ON p.id = l.payment_id');
push @problems, map { "the bank and the ledger differ by $difference{$_} for $_" }
  grep { $difference{$_} } sort keys %difference;

my $http = HTTP::Tiny->new(timeout => 12, keep_alive => 0);
for my $item (query('SELECT * FROM items ORDER BY id')) {
    my ($page) = patiently(sub {
        my $answer = $http->get("http://front:8080/items/$item->{id}");
        $answer->{success} or die "the page answers $answer->{status}\n";
        return decode_json($answer->{content});
    });
    push @problems, "the $item->{name} is shown at $page->{price} and billed at $item->{price}"
      if $page->{price} != $item->{price};
}

say for @problems ? @problems : 'the books are in order';
exit(@problems ? 1 : 0);
