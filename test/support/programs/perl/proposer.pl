# A proposer written from the handout. It ignores rejections, and falls silent once it has decided.
use strict;
use warnings;
use JSON::PP;

$| = 1;
my ($init, $rounds, $n, $best, $decided, %promises, %votes);

sub is_majority { return 2 * keys(%{ $_[0] }) > @{ $init->{acceptors} } }

sub to_all {
    my %fields = @_;
    return [map { +{ to => $_, n => $n, %fields } } @{ $init->{acceptors} }];
}

sub answer {
    my ($message) = @_;
    my $type = $message->{type};
    if ($type eq 'init') {
        ($init, $rounds, $n, $decided) = ($message, $message->{stored} // 0, 0, 0);
        return {};
    }
    return {} if $decided;
    if ($type eq 'timeout') {
        $n = $init->{first} + $init->{step} * $rounds++;
        $best = { n => 0, value => $init->{value} };
        %promises = %votes = ();
        return { store => $rounds, send => to_all(type => 'prepare') };
    }
    return {} if $message->{n} != $n;
    if ($type eq 'promise' && !is_majority(\%promises)) {
        $promises{ $message->{from} } = 1;
        my $report = $message->{accepted};
        $best = $report if $report && $report->{n} > $best->{n};
        return { send => to_all(type => 'accept', value => $best->{value}) } if is_majority(\%promises);
    }
    if ($type eq 'accepted') {
        $votes{ $message->{from} } = 1;
        $decided = is_majority(\%votes);
        return { decide => { n => $n, value => $best->{value} } } if $decided;
    }
    return {};
}

while (my $line = <STDIN>) {
    print encode_json(answer(decode_json($line))), "\n";
}
