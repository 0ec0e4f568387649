# Runs in place of a paused member. It passes the liveness probe, so that Kubernetes leaves the container alone.
use strict;
use warnings;
use IO::Socket::IP;
$SIG{TERM} = sub { exit };
$SIG{PIPE} = 'IGNORE';
my $why = "this member is paused: delete the ConfigMap whose name ends with -paused, then the pod\n";
print STDERR $why;
my %port = (LocalPort => 9290, Listen => 16, ReuseAddr => 1, V6Only => 0);
my $server = IO::Socket::IP->new(%port, LocalHost => '::') || IO::Socket::IP->new(%port, LocalHost => '0.0.0.0')
  or die "port 9290: $@\n";
while (1) {
    my $client = $server->accept or next;
    vec(my $readable = '', fileno $client, 1) = 1;
    my $request = "";
    next unless select($readable, undef, undef, 1) > 0 && sysread $client, $request, 8192;
    my $status = $request =~ m{^GET /livez\b} ? '200 OK' : '503 Service Unavailable';
    print {$client} "HTTP/1.0 $status\r\n\r\n$why";
}
