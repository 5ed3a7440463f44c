# Eight customers and a clerk, each in a process. After an error they wait and send the form again.
use v5.36;
use HTTP::Tiny;
use JSON::XS;
use Time::HiRes 'sleep';

my $http = HTTP::Tiny->new(timeout => 12, keep_alive => 0);
my $json = JSON::XS->new->canonical;
my ($name, $session, $forms);

sub ask($method, $path, $form = undef) {
    for my $try (1 .. 60) {
        my %request = (headers => { $session ? (Authorization => $session) : () });
        $request{headers}{'Content-Type'} = 'application/json' if $form;
        $request{content} = $json->encode($form) if $form;
        my $answer = $http->request($method, "http://front:8080$path", \%request);
        my $page = eval { $json->decode($answer->{content}) };
        return $page if $page && $answer->{status} =~ /^(200|409)$/;
        $form->{token} = $page->{token} if $page && $page->{token};    # the form was shown again
        sleep $try < 4 ? $try : 4;
    }
    die "$name gave up on $method $path\n";
}

sub token() { "$name-" . ++$forms }

sub sign_up($card = 'pm_card_visa') {
    $session = ask(POST => '/customers', { name => $name, card => $card })->{session};
}

# Returns the rental's path once it is confirmed, or nothing.
sub book($item, $first_day, $days) {
    ask(GET => "/items/$item");
    sleep 0.4;
    my $rental = ask(POST => '/rentals',
        { token => token(), item => $item, first_day => $first_day, days => $days });
    return if $rental->{error};
    my $path = "/rentals/$rental->{id}";
    while ($rental->{status} eq 'reserved') {
        sleep 2;
        $rental = ask(GET => $path);
    }
    return $rental->{status} eq 'confirmed' ? $path : undef;
}

sub step($pause, $path, %form) {
    sleep $pause;
    return ask(POST => $path, \%form);
}

sub subscribe() { step(0.5, '/passes', token => ask(GET => '/passes/new')->{token})->{id} }

my @people = (
    [ anna => 0, sub {    # keeps the cargo bike longer, twice
        sign_up();
        my $rental = book(1, 10, 2) // book(7, 10, 2) // return;
        step(1, "$rental/pickup");
        step(2, "$rental/extensions", token => token(), days => $_) for 1, 2;
        step(2, "$rental/return");
    } ],
    [ boris => 1.7, sub {    # wants the same bike, takes another, and comes back early
        sign_up();
        my $rental = book(1, 11, 4) // book(2, 11, 4) // return;
        step(1, "$rental/pickup");
        step(4, "$rental/return", early => 1);
    } ],
    [ clara => 3.1, sub {    # breaks a drill
        sign_up();
        my $rental = book(4, 10, 1) // return;
        step(1, "$rental/pickup");
        step(3, "$rental/return", damage => 2500);
        ask(GET => '/account');
    } ],
    [ deniz => 4.3, sub {    # subscribes, rides, and cancels in the second period
        sign_up();
        my $pass = subscribe();
        my $rental = book(8, 12, 1);
        if ($rental) {
            step(1, "$rental/pickup");
            step(3, "$rental/return");
        }
        step(4.5, "/passes/$pass/cancel");
    } ],
    [ clerk => 6.9, sub { ask(PUT => '/office/items/8', { price => 3300 }) } ],
    [ emil => 7.6, sub {    # pays partly with credit, and changes his mind
        sign_up();
        step(0.5, '/account/credit', token => token(), amount => 1000);
        my $rental = book(3, 20, 2) // return;
        step(2, "$rental/cancel");
        ask(GET => '/account');
    } ],
    [ fatima => 9.4, sub {    # pays by bank debit, for next month
        sign_up('pm_usBankAccount');
        book(5, 40, 3);
    } ],
    [ gustav => 11.2, sub {    # his first card is declined, and his extension meets Hana's days
        sign_up('pm_card_chargeDeclined');
        book(6, 14, 2);
        ask(PUT => '/account/card', { card => 'pm_card_mastercard' });
        my $rental = book(6, 14, 2) // return;
        step(1, "$rental/pickup");
        step(4, "$rental/extensions", token => token(), days => 2);
        step(1, "$rental/return");
    } ],
    [ hana => 13.8, sub {    # subscribes for the whole season
        sign_up();
        subscribe();
        ask(GET => '/items/8');
        book(6, 17, 1);
    } ],
);

for my $person (@people) {
    next if fork // die "cannot fork: $!\n";
    ($name, my $arrival, my $visit) = @$person;
    sleep $arrival;
    $visit->();
    exit 0;
}
my $failed = 0;
while (wait() > 0) { $failed ||= $? }
exit($failed ? 1 : 0);
