# Calls to the shop and the bank, for all programs.
package Common;
use v5.36;
use Exporter 'import';
use HTTP::Tiny;
use JSON::PP;
use Time::HiRes 'sleep';

our @EXPORT = qw(bug sleep encode_json decode_json call shop bank bank_get key_is_spent);
$| = 1;
$SIG{PIPE} = 'IGNORE';
$SIG{TERM} = sub { exit };

sub bug ($name) { ($ENV{BUG} // '') eq $name }

# Returns the status, which is 599 if no answer came, and the body if that is JSON.
sub call ($method, $url, $timeout, $headers = {}, $content = '') {
    my $http = HTTP::Tiny->new(timeout => $timeout, keep_alive => 0);
    my $answer = $http->request($method, $url, { headers => $headers, content => $content });
    return ($answer->{status}, scalar eval { decode_json($answer->{content}) });
}

# Dies unless the shop says 200.
sub shop ($method, $path, $form = undef) {
    my @content = $form ? ({ 'Content-Type' => 'application/json' }, encode_json($form)) : ();
    my ($status, $body) = call($method, "http://shop:8000$path", 5, @content);
    return $status == 200 && $body || die "the shop says $status to $method $path\n";
}

sub bank ($method, $path, $form = {}, $key = undef) {
    my %headers = (Authorization => 'Bearer sk_test_1', 'Content-Type' => 'application/x-www-form-urlencoded');
    $headers{'Idempotency-Key'} = $key if $key;
    return call($method, "http://bank:12111/v1/$path", 4, \%headers, HTTP::Tiny->www_form_urlencode($form));
}

# Asks again after an error, and dies after silence or ten errors. Of a list it returns the rows, from all pages.
sub bank_get ($path) {
    my ($status, $body);
    for (1 .. 10) {
        ($status, $body) = bank(GET => $path);
        last if $status == 200 || $status == 599;
        sleep 0.3;
    }
    die "the bank says $status to GET $path\n" unless $status == 200 && $body;
    return $body unless $body->{object} eq 'list';
    return $body->{data} unless $body->{has_more};
    my $rest = bank_get(($path =~ s/&starting_after=.*//r) . "&starting_after=$body->{data}[-1]{id}");
    return [ $body->{data}->@*, @$rest ];
}

# The bank repeats such an error for as long as it knows the key, so the next try needs another one.
sub key_is_spent ($status, $body) { $body && ($status == 400 || $status == 500) }

1;
