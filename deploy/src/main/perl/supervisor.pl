# The process of `grove lock`, `grove elect` and `grove watch --exec`. The launcher becomes this program.
#
# A Java VM can't hand on what it was started with: it closes descriptors, decodes arguments, raises limits and takes
# signals for itself. So this process keeps all of that, and runs the VM as a child that ignores signals. The VM holds
# the session and decides when a program runs; this process starts the program, and passes signals to it.
#
# Arguments: FILE CLOSED COUNT VM... ARGUMENTS...
#   FILE    the environment of the user, with a NUL after each entry
#   CLOSED  the digits of the standard descriptors that the user has closed
#   COUNT   the number of the words that start the VM; the user's arguments follow them
#
# Supervisor.java describes the messages. Only modules of Debian's perl-base are used.
use strict;
use warnings;
use Config;
use Fcntl qw(F_SETFD F_SETFL O_NONBLOCK);
use POSIX qw(SIG_SETMASK WNOHANG WUNTRACED WIFSTOPPED);

my ($environment_file, $closed, $count, @arguments) = @ARGV;
my @vm_words = splice @arguments, 0, $count;

# The names are in the order of their numbers, and second names follow.
my @name_of = split ' ', $Config{sig_name};
my %number_of;
@number_of{@name_of} = split ' ', $Config{sig_num};
my $not_passed = qr/^(?:ZERO|KILL|STOP|CHLD|SEGV|BUS|ILL|FPE|NUM3[23])$/;
my @signals = grep { $_ !~ $not_passed && $name_of[$number_of{$_}] eq $_ } @name_of;
my $stops = qr/^(?:TSTP|TTIN|TTOU)$/;
my $harmless = qr/$stops|^(?:CONT|WINCH|URG|INFO)$/;
my $dumps_core = qr/^(?:QUIT|ILL|TRAP|ABRT|BUS|FPE|SEGV|XCPU|XFSZ|SYS)$/;

# `timeout` and systemd signal this process first, and the other processes a moment later.
my $SIGNAL_DELAY = 0.05;

# Perl runs a handler between two operations, so it misses a signal that comes just before it waits.
my $WAIT_MAX = 0.5;

my $all_signals = POSIX::SigSet->new;
$all_signals->fillset;
my $given_mask = POSIX::SigSet->new;
my %was_ignored = map { $_ => ($SIG{$_} // '') eq 'IGNORE' } @signals;
my @environment = read_environment();

my ($vm, $from_vm, $to_vm, $unread);
my ($witness, $from_witness, $to_witness);
my ($has_job, $program, $is_program_stopped, $to_program, $input);

my @arrivals;       # [name, time] of the signals that are not passed on yet
my %group_until;    # the last time at which a signal of this name is known to have reached the process group
my $asked_stop;     # the signal by which this process stops as soon as the program has stopped
my $fatal = 0;      # the number of the signal that explains an exit code above 128

sub fail {
    my ($message) = @_;
    print {*STDERR} "grove: $message: $!\n";
    exit 4;
}

sub now {
    return (POSIX::times())[0] / POSIX::sysconf(POSIX::_SC_CLK_TCK());
}

sub new_pipe {
    pipe my $from, my $to or fail("can't create a pipe");
    return ($from, $to);
}

sub write_to {
    my ($handle, $bytes) = @_;
    local $SIG{PIPE} = 'IGNORE';
    return syswrite $handle, $bytes;
}

sub tell_vm {
    my @words = @_;
    1 while !write_to($to_vm, "@words\n") && $! == POSIX::EINTR();
    return;
}

# Runs this code in a new process, which begins with all signals blocked. Returns its id, or nothing.
sub spawn {
    my ($code) = @_;
    my $mask = POSIX::SigSet->new;
    POSIX::sigprocmask(SIG_SETMASK, $all_signals, $mask);
    my $pid = fork;
    POSIX::_exit($code->()) if defined $pid && $pid == 0;
    POSIX::sigprocmask(SIG_SETMASK, $mask);
    return $pid;
}

# Becomes this program, or returns the exit code of a shell.
sub become {
    my @words = @_;
    local $SIG{__WARN__} = sub { };
    exec {$words[0]} @words or print {*STDERR} "grove: $words[0] cannot be executed: $!\n";
    return $! == POSIX::ENOENT() ? 127 : 126;
}

sub read_environment {
    open my $file, '<:raw', $environment_file or fail("can't read the environment");
    my $entries = do { local $/ = undef; <$file> };
    close $file;
    POSIX::close($1) if $environment_file =~ m{/fd/(\d+)$};
    return split /\0/, $entries // '';
}

# ---- the Java VM ----------------------------------------------------------------------------------------------------

sub start_vm {
    ($from_vm, my $requests) = new_pipe();
    (my $reports, $to_vm) = new_pipe();
    $unread = '';
    $vm = spawn(sub {
        # On Linux the VM can suspend its threads by another signal than USR2.
        local @SIG{@signals} = ('IGNORE') x @signals;
        local $ENV{_JAVA_SR_SIGNUM} = $^O eq 'linux' ? $number_of{RTMAX} - 3 : $number_of{USR2};
        POSIX::sigprocmask(SIG_SETMASK, POSIX::SigSet->new);
        fcntl $_, F_SETFD, 0 for $reports, $requests;
        # The VM does not start in a folder that was deleted.
        chdir '/proc' if !defined POSIX::getcwd();
        my ($java, @rest) = @vm_words;
        my $pipes = join ',', map { fileno $_ } $reports, $requests;
        return become($java, '-Xrs', "-Dgrove.supervisor=$pipes", @rest, @arguments);
    }) // fail("can't start Java");
    return;
}

sub decoded {
    my ($word) = @_;
    return $word =~ /^(\d+):(\d+)$/ ? substr $arguments[$1], $2 : pack 'H*', substr $word, 1;
}

sub read_requests {
    my $length = sysread $from_vm, $unread, 1 << 16, length $unread;
    undef $from_vm if defined $length && $length == 0;
    while ((my $end = index $unread, "\n") >= 0) {
        my ($verb, @words) = split ' ', substr $unread, 0, $end + 1, '';
        tell_vm('answer', 0) if $verb eq 'ping';
        tell_vm('answer', find_program(decoded(@words))) if $verb eq 'find';
        tell_vm('answer', start_program(@words)) if $verb eq 'start';
        send_signal(@words) if $verb eq 'send';
        $has_job = 0 if $verb eq 'over';
    }
    return;
}

# Ends as the VM did. A shell stops its loop only for a program that has died of Ctrl-C, not for the exit code 130.
sub finish {
    my ($code) = @_;
    kill 'KILL', grep { defined } $program, $witness;
    waitpid $witness, 0 if $witness;
    # A core file of this process would replace that of the program.
    raise($name_of[$fatal]) if $fatal && $code == 128 + $fatal && $name_of[$fatal] !~ $dumps_core;
    exit $code;
}

# ---- the program ----------------------------------------------------------------------------------------------------

# 0 if there is such a program, else the exit code of a shell.
sub find_program {
    my ($name) = @_;
    my ($path) = ((map { /^PATH=(.*)/s } @environment), '/bin:/usr/bin');
    my @files = $name =~ m{/} ? $name : map { ($_ eq '' ? '.' : $_) . "/$name" } split /:/, $path || ':', -1;
    local $SIG{__WARN__} = sub { };
    return 0 if grep { -f && POSIX::access($_, POSIX::X_OK()) } @files;
    return $name =~ m{/} && -e $name ? 126 : 127;
}

# Returns the id of the process, or 0.
sub start_program {
    my ($data, $variable_count, @encoded) = @_;
    my @words = map { decoded($_) } @encoded;
    my @variables = splice @words, 0, $variable_count;
    pass_signals(0);
    (my $from_supervisor, $to_program) = $data eq '-' ? () : new_pipe();
    $program = spawn(sub {
        POSIX::close($_) for split //, $closed;
        POSIX::dup2(fileno $from_supervisor, 0) if $from_supervisor;
        %ENV = ();
        /^([^=]+)=(.*)/s and $ENV{$1} = $2 for @environment, @variables;
        $SIG{$_} = $was_ignored{$_} ? 'IGNORE' : 'DEFAULT' for @signals;
        POSIX::sigprocmask(SIG_SETMASK, $given_mask);
        return become(@words);
    });
    ($has_job, $is_program_stopped, $fatal) = (1, 0, 0);
    if ($to_program) {
        $input = decoded($data);
        fcntl $to_program, F_SETFL, O_NONBLOCK;
    }
    return $program // 0;
}

sub feed_program {
    my $length = write_to($to_program, $input);
    substr $input, 0, $length, '' if $length;
    undef $to_program if $input eq '' || !defined $length && $! != POSIX::EAGAIN() && $! != POSIX::EINTR();
    return;
}

sub reap {
    while ((my $pid = waitpid -1, WNOHANG | WUNTRACED) > 0) {
        my $status = ${^CHILD_ERROR_NATIVE};
        my $is_program = $program && $pid == $program;
        if (WIFSTOPPED($status)) {
            $is_program_stopped = 1 if $is_program;
            # Without the VM the session would expire, and nothing would end the job.
            kill 'CONT', $vm if $pid == $vm;
            next;
        }
        my $signal = $status & 127;
        my $code = $signal ? 128 + $signal : $status >> 8;
        finish($code) if $pid == $vm;
        undef $witness if $witness && $pid == $witness;
        next if !$is_program;
        # The VM hears of a signal before it hears of its effect.
        pass_signals(0, 'has ended');
        ($program, $to_program, $asked_stop, $fatal) = (undef, undef, undef, $signal);
        tell_vm('ended', $code);
    }
    return;
}

# ---- signals --------------------------------------------------------------------------------------------------------

# A signal does not say whether it was sent to a process or to its group. The witness is another process of the group.
# It blocks all signals, and answers whether one with a certain name is pending.
sub start_witness {
    ($from_witness, my $answers) = new_pipe();
    (my $questions, $to_witness) = new_pipe();
    $witness = spawn(sub {
        close $_ for grep { defined } $to_witness, $to_vm, $from_vm, $to_program;
        # A kill of all processes named grove, or named as the program, must not look like one of the group.
        local $0 = 'signal-witness';
        my $pending = POSIX::SigSet->new;
        while (my $name = <$questions>) {
            chomp $name;
            POSIX::sigpending($pending);
            my $is_pending = $pending->ismember($number_of{$name});
            # To ignore a signal discards it.
            local $SIG{$name} = 'IGNORE' if $is_pending;
            syswrite $answers, $is_pending ? 1 : 0;
        }
        return 0;
    });
    return;
}

sub has_reached_group {
    my ($name, $time) = @_;
    write_to($to_witness, "$name\n");
    my ($answer, $limit) = ('', now() + 1);
    until (ready($from_witness, undef, $WAIT_MAX)) {
        last if now() > $limit;
    }
    sysread $from_witness, $answer, 1 if ready($from_witness, undef, 0);
    if ($answer eq '') {
        # The witness was killed or stopped.
        kill 'KILL', $witness if $witness;
        start_witness();
    }
    $group_until{$name} = now() if $answer;
    return $time <= ($group_until{$name} // -1) ? 1 : 0;
}

# Leaves out the processes that have got the signal as members of the group.
sub send_signal {
    my ($name, $has_reached_group, @pids) = @_;
    kill $name, grep { !$has_reached_group || getpgrp($_) != getpgrp } @pids;
    return;
}

sub note_signal {
    my ($name) = @_;
    if ($name eq 'CONT') {
        @arrivals = grep { $_->[0] !~ $stops } @arrivals;
        ($asked_stop, $is_program_stopped) = (undef, 0);
    }
    push @arrivals, [$name, now()];
    return;
}

# Passes on the signals that have come at least this long ago.
sub pass_signals {
    my ($age, $has_program_ended) = @_;
    while (@arrivals && now() - $arrivals[0][1] >= $age) {
        my ($name, $time) = @{shift @arrivals};
        my $number = $number_of{$name};
        my $is_for_group = has_reached_group($name, $time);
        my $is_heeded = !$was_ignored{$name} && !$given_mask->ismember($number);
        if ($is_heeded && $name !~ $harmless) {
            my $is_passed = $program && ($is_for_group || !$has_program_ended);
            $fatal = $number if !$program;
            tell_vm('signal', $name, $number, $is_for_group, $is_passed ? 1 : 0);
        }
        $asked_stop = $name if $is_heeded && $name =~ $stops;
        send_signal($name, $is_for_group, $program) if $program && !$has_program_ended;
    }
    return;
}

# Lets a signal do to this process what it does by default.
sub raise {
    my ($name) = @_;
    local $SIG{$name} = 'DEFAULT' if $name ne 'KILL';
    kill $name, $$;
    return;
}

# Returns when this process is continued. The VM keeps the lock of a job meanwhile, but must not take a new one.
sub suspend {
    my $name = $asked_stop;
    undef $asked_stop;
    my @sleepers = $has_job ? () : $vm;
    kill 'STOP', @sleepers;
    raise($name);
    kill 'CONT', @sleepers;
    return;
}

# ---- main -----------------------------------------------------------------------------------------------------------

# Waits until the first handle can be read, the second can be written, or a signal comes. Returns true for the first.
sub ready {
    my ($reading, $writing, $seconds) = @_;
    my ($readable, $writable) = ('', '');
    vec($readable, fileno $reading, 1) = 1 if $reading;
    vec($writable, fileno $writing, 1) = 1 if $writing;
    return select($readable, $writable, undef, $seconds) > 0 && $reading && vec $readable, fileno $reading, 1;
}

POSIX::sigprocmask(SIG_SETMASK, $all_signals, $given_mask);
for my $name (@signals) {
    $SIG{$name} = sub { note_signal($name) };
}
$SIG{CHLD} = sub { };
start_vm();
start_witness();
POSIX::sigprocmask(SIG_SETMASK, POSIX::SigSet->new);
while (1) {
    reap();
    pass_signals($SIGNAL_DELAY);
    suspend() if $asked_stop && (!$program || $is_program_stopped);
    # The VM closes its pipe a moment before it can be reaped.
    read_requests() if ready($from_vm, $to_program, @arrivals || !$from_vm ? 0.005 : $WAIT_MAX);
    feed_program() if $to_program;
}
