# The terminal at the studio's door. It keeps its own guest list, and fetches the orders that have changed.
use v5.36;
use Common;
use Server;

set_up('FULL', <<'SQL');
CREATE TABLE IF NOT EXISTS guests (id INTEGER PRIMARY KEY, customer TEXT, product TEXT);
CREATE TABLE IF NOT EXISTS sync (id INTEGER PRIMARY KEY, position INT);
INSERT OR IGNORE INTO sync VALUES (1, 0);
SQL

sub catch_up () {
    my $position = row('SELECT position FROM sync')->{position};
    my $began = time;
    my $orders = shop(GET => bug('clock_cursor') ? "/changes?since=$position" : "/changes?after=$position");
    return unless @$orders;
    transaction(sub {
        for my $order (@$orders) {
            sql('DELETE FROM guests WHERE id = ?', $order->{id});
            sql('INSERT INTO guests VALUES (?, ?, ?)', $order->@{qw(id customer product)})
                if $order->{status} eq 'paid';
        }
        sql('UPDATE sync SET position = ?', bug('clock_cursor') ? $began - 2 : $orders->[-1]{revision});
    });
}

spawn(sub { while (1) { eval { catch_up(); 1 } or print $@; sleep 3 } });
serve(1, sub ($request) { (200, [ sql('SELECT * FROM guests') ]) });
