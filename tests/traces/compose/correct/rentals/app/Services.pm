# The database, the cache and the bank, as the shop's programs use them.
package Services;
use v5.36;
use DBD::Pg;
use DBIx::Connector;
use Exporter 'import';
use HTTP::Tiny;
use JSON::XS;
use Redis;

our @EXPORT = qw(bug fresh_token run row rows transaction redis bank enqueue);

sub bug($name) { ($ENV{BUG} // '') eq $name }

sub fresh_token() {
    open my $source, '<:raw', '/dev/urandom' or die "no random numbers: $!\n";
    sysread $source, my $bytes, 8;
    return unpack 'H*', $bytes;
}

my $database = DBIx::Connector->new(
    'dbi:Pg:host=pool;port=6432;dbname=rentals;connect_timeout=3;sslmode=disable;'
      . 'keepalives_idle=5;keepalives_interval=2;keepalives_count=3',
    'rentals', '', { RaiseError => 1, PrintError => 0, AutoCommit => 1, pg_server_prepare => 0 });
our $handle;    # set while a transaction is open

# After any error the connection is dropped, which also ends its transaction.
sub connected($work) {
    return $work->($handle) if $handle;
    my $result;
    return $result if eval { $result = $database->run(no_ping => $work); 1 };
    my $error = $@;
    eval { $database->disconnect };
    die $error;
}

sub run($sql, @values) { connected(sub ($db) { 0 + $db->do($sql, undef, @values) }) }

sub rows($sql, @values) {
    connected(sub ($db) { $db->selectall_arrayref($sql, { Slice => {} }, @values) })->@*;
}

sub row($sql, @values) { return scalar((rows($sql, @values))[0]) }

sub transaction : prototype(&) ($work) {
    connected(sub ($db) {
        local $handle = $db;
        $db->do('BEGIN');
        my $result = $work->();
        $db->do('COMMIT');
        return $result;
    });
}

sub enqueue($kind, $subject, $delay = 0) {
    run(q{INSERT INTO jobs (kind, subject, run_at) VALUES (?, ?, now() + ? * interval '1 s')},
        $kind, $subject, $delay);
}

my $cache;

sub redis($command, @arguments) {
    my $answer;
    return $answer if eval {
        $cache //= Redis->new(server => 'cache:6379', cnx_timeout => 1, read_timeout => 2);
        $answer = $cache->$command(@arguments);
        1;
    };
    undef $cache;
    die "cache: $@";
}

my $http = HTTP::Tiny->new(timeout => 5, keep_alive => 0);

# Returns what the bank has answered, also a refusal. Dies if the outcome is not known.
sub bank($method, $path, $form = {}, $key = undef) {
    my %request = (headers => { Authorization => 'Bearer sk_test_rentals' });
    $request{headers}{'Idempotency-Key'} = $key if $key;
    if ($method eq 'POST') {
        $request{headers}{'Content-Type'} = 'application/x-www-form-urlencoded';
        $request{content} = $http->www_form_urlencode($form);
    }
    my $answer = $http->request($method, "http://bank:12111/v1/$path", \%request);
    die "bank: $answer->{status} for $path\n" unless $answer->{status} =~ /^(200|400|402)$/;
    return decode_json($answer->{content});
}

1;
