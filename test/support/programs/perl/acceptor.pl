# An acceptor written from the handout. Like Go and Jackson, it writes every field, with null for those it doesn't use.
use strict;
use warnings;
use JSON::PP;

$| = 1;
my $state;

while (my $line = <STDIN>) {
    my $message = decode_json($line);
    my %answer = (store => undef, send => undef, decide => undef);
    if ($message->{type} eq 'init') {
        $state = $message->{stored} // { promised => 0, accepted => undef };
    } else {
        my ($n, $value) = @$message{qw(n value)};
        my %reply;
        if ($n < $state->{promised}) {
            %reply = (type => 'reject', promised => $state->{promised});
        } elsif ($message->{type} eq 'prepare') {
            $state->{promised} = $n;
            $answer{store} = $state;
            %reply = (type => 'promise', accepted => $state->{accepted});
        } else {
            $answer{store} = $state = { promised => $n, accepted => { n => $n, value => $value } };
            %reply = (type => 'accepted', value => $value);
        }
        $answer{send} = [{ to => $message->{from}, n => $n, %reply }];
    }
    print encode_json(\%answer), "\n";
}
