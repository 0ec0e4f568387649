# Rendered by deploy/helm/render from the chart in deploy/helm/grove: change that.
# Members mount this. It is no part of their pods, so that a new schedule of backups restarts none of them.
apiVersion: v1
kind: ConfigMap
metadata:
  name: grove-backup
  labels:
    app.kubernetes.io/name: grove-backup
data:
  paused: |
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
  restore: |
    #!/bin/bash
    # Prepares a paused member to bootstrap a new ensemble from the backup on standard input. The member's old data is kept.
    #   restore [--again] <BACKUP
    set -euo pipefail
    refuse() { echo "$GROVE_MEMBER is unchanged: $*" >&2 && exit 1; }
    [[ "$*" =~ ^(--again)?$ ]] || refuse "the backup comes from the standard input, and the only option is --again"
    [[ -n "${PAUSED:-}" ]] || refuse "its member is not paused"
    ! grep -q '^restore.file=' "$GROVE_CONFIG" || refuse "clear the value restore.from first, and delete the pods again"
    cd /var/lib/grove
    umask 077
    rm -f restore.part.*
    part="$(mktemp restore.part.XXXXXX)"
    trap 'rm -f "$part"' EXIT
    cat >"$part" || refuse "the backup could not be written to its volume"
    [[ -s "$part" ]] || refuse "the standard input is empty: kubectl exec needs -i"
    verdict="$(grove snapshot verify - <"$part")" || refuse "the backup cannot be used"
    backup="${verdict##*intact, }"
    if [[ -z "$*" && -e data/grove.member ]] && ! grep -qsx state=waiting data/grove.member &&
      grep -qsxF "$backup" restored; then
      refuse "this backup was restored here before, and the data may be newer. Use --again to restore it anyway"
    fi
    sync "$part"
    mv "$part" restore.grove
    if [[ -e data && "$(ls -A data)" != grove.init ]]; then
      old="$(mktemp -d "$PWD/before-$(date -u +%Y%m%dT%H%M%SZ)-XXXX")"
      find . -maxdepth 1 '(' -name data -o -name data.members ')' -exec mv -t "$old" {} +
      echo "$GROVE_MEMBER keeps its old data in $old/data"
    fi
    # This file lets the member create the ensemble, once.
    [[ -d data ]] || mkdir -m 750 data
    : >data/grove.init
    echo "$backup" >>restored
    sync data restored .
    echo "$GROVE_MEMBER will begin with the backup of $backup"
