# SQLite and a pre-forking web server, for the shop and the door.
package Server;
use v5.36;
use Common;
use DBI;
use Exporter 'import';
use IO::Socket::INET;

our @EXPORT = qw(set_up sql row transaction spawn serve);
my ($db, $synchronous);

sub db () {
    return $db if $db;
    my $new = DBI->connect('dbi:SQLite:/data/data.db', '', '', { RaiseError => 1, PrintError => 0 });
    $new->do("PRAGMA $_") for 'journal_mode = WAL', "synchronous = $synchronous";
    return $db = $new;
}

sub sql ($text, @values) { db->selectall_array($text, { Slice => {} }, @values) }
sub row (@query) { (sql(@query))[0] }

sub transaction ($work) {
    my @result;
    return @result if eval { db->do('BEGIN IMMEDIATE'); @result = $work->(); db->do('COMMIT'); 1 };
    my $error = $@;
    eval { db->do('ROLLBACK') };
    die $error;
}

sub set_up ($sync, $schema) {
    $synchronous = $sync;
    transaction(sub { sql($_) for grep { /\S/ } split /;/, $schema });
    sql('PRAGMA wal_checkpoint(TRUNCATE)');    # a crash may have left a commit that is not synced yet
    db->disconnect;                            # no connection may cross a fork
    undef $db;
}

sub spawn ($work) {
    return if fork // die "fork: $!\n";
    $work->();
    exit;
}

sub read_request ($peer) {
    local $SIG{ALRM} = sub { die "the request is too slow\n" };
    alarm 5;
    my $request = eval {
        my $head = do { local $/ = "\r\n\r\n"; <$peer> } // '';
        my ($line) = $head =~ /\A(\S+ \S+) .*\r\n\r\n\z/s or die "no request\n";
        my %headers = map { /^([^:]+): *(.*)/ ? (lc $1, $2) : () } split /\r\n/, $head;
        my $length = $headers{'content-length'} // 0;
        (read($peer, my $body, $length) // -1) == $length or die "the body is cut off\n";
        +{ line => $line, headers => \%headers, body => $body };
    };
    alarm 0;
    return $request;
}

# The handler gets a request, and returns a status and what to send as JSON.
sub serve ($processes, $handler) {
    my $listener = IO::Socket::INET->new(LocalPort => 8000, Listen => 128, ReuseAddr => 1) or die "listen: $!\n";
    my $loop = sub {
        while (1) {
            my $peer = $listener->accept or next;
            my $request = read_request($peer) or next;
            my ($status, $body) = eval { $handler->($request) };
            print "$request->{line}: $@" unless $status;
            ($status, $body) = (503, { error => 'try again' }) unless $status;
            my $text = encode_json($body);
            print $peer "HTTP/1.1 $status -\r\nContent-Type: application/json\r\nConnection: close\r\n"
                . 'Content-Length: ' . length($text) . "\r\n\r\n$text";
        }
    };
    spawn($loop) for 1 .. $processes;
    wait;
    die "a process has ended\n";
}

1;
