# The supervisor of `grove lock`, `grove elect` and `grove watch --exec`. For these commands, the launcher replaces
# itself with this script.
#
# The user's program must inherit the process state that the command was started with. A JVM cannot pass that state on:
# it closes file descriptors, decodes arguments, raises resource limits and installs signal handlers. This process
# therefore keeps the state, and runs the JVM as a child that ignores signals. The JVM holds the Grove session and
# decides when the program runs. This process starts the program and forwards signals to it.
#
# Arguments: FILE CLOSED COUNT VM... ARGUMENTS...
#   FILE    a file with the user's environment, in which each entry ends with a NUL byte
#   CLOSED  the standard file descriptors that the user has closed, as digits: "02" means stdin and stderr
#   COUNT   the number of words in VM, which is the JVM's command line; the remaining ARGUMENTS are the user's
#
# Supervisor.java describes the messages between this process and the JVM. This script may use only the modules of
# Debian's perl-base package.
use strict;
use warnings;
use Config;
use Fcntl qw(F_SETFD F_SETFL O_NONBLOCK);
use POSIX qw(SIG_SETMASK WNOHANG WUNTRACED WIFSTOPPED);

my ($environment_file, $closed, $count, @arguments) = @ARGV;
my @vm_words = splice @arguments, 0, $count;

# Perl lists the signal names in numerical order, so a signal's number is its index. Aliases come at the end.
my @name_of = split ' ', $Config{sig_name};
my %number_of;
@number_of{@name_of} = split ' ', $Config{sig_num};
my $not_passed = qr/^(?:ZERO|KILL|STOP|CHLD|SEGV|BUS|ILL|FPE|NUM3[23])$/;
my @signals = grep { $_ !~ $not_passed && $name_of[$number_of{$_}] eq $_ } @name_of;
my $stops = qr/^(?:TSTP|TTIN|TTOU)$/;
my $harmless = qr/$stops|^(?:CONT|WINCH|URG|INFO)$/;
my $dumps_core = qr/^(?:QUIT|ILL|TRAP|ABRT|BUS|FPE|SEGV|XCPU|XFSZ|SYS)$/;

# How long to wait before forwarding a signal, in seconds. `timeout` and systemd signal this process first, and then
# also the program. The delay lets this process detect that case, so that the program does not get the signal twice.
my $SIGNAL_DELAY = 0.05;

# The longest wait in select, in seconds. Perl runs signal handlers only between operations, so a signal that arrives
# just before select is not handled until select returns.
my $WAIT_MAX = 0.5;

my $all_signals = POSIX::SigSet->new;
$all_signals->fillset;
my $given_mask = POSIX::SigSet->new;
my %was_ignored = map { $_ => ($SIG{$_} // '') eq 'IGNORE' } @signals;
my @environment = read_environment();

my ($vm, $from_vm, $to_vm, $unread);
my ($witness, $from_witness, $to_witness);
my ($has_job, $program, $is_program_stopped, $to_program, $input);

my @arrivals;       # [name, arrival time] of each signal that has not been forwarded yet
my %group_until;    # for each signal name, when the signal was last seen to have reached the whole process group
my $asked_stop;     # a received stop signal such as TSTP, which this process obeys once the program has stopped
my $fatal = 0;      # the number of the signal that killed the program, or that arrived while no program ran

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

# Forks, and runs $code in the child with all signals blocked. Returns the child's PID, or undef if the fork failed.
sub spawn {
    my ($code) = @_;
    my $mask = POSIX::SigSet->new;
    POSIX::sigprocmask(SIG_SETMASK, $all_signals, $mask);
    my $pid = fork;
    POSIX::_exit($code->()) if defined $pid && $pid == 0;
    POSIX::sigprocmask(SIG_SETMASK, $mask);
    return $pid;
}

# Replaces this process with the given command. If that fails, returns the exit code that a shell would use: 127 if the
# command was not found, and otherwise 126.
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

# ---- the JVM --------------------------------------------------------------------------------------------------------

sub start_vm {
    ($from_vm, my $requests) = new_pipe();
    (my $reports, $to_vm) = new_pipe();
    $unread = '';
    $vm = spawn(sub {
        # The JVM suspends its threads with SIGUSR2. On Linux, make it use a real-time signal instead, so that SIGUSR2
        # can be ignored like the other signals.
        local @SIG{@signals} = ('IGNORE') x @signals;
        local $ENV{_JAVA_SR_SIGNUM} = $^O eq 'linux' ? $number_of{RTMAX} - 3 : $number_of{USR2};
        POSIX::sigprocmask(SIG_SETMASK, POSIX::SigSet->new);
        fcntl $_, F_SETFD, 0 for $reports, $requests;
        # The JVM cannot start if the working directory has been deleted.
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

# Exits with the JVM's exit code. If that code stands for a signal, this process kills itself with the signal instead,
# because a shell aborts a loop only if the command died from SIGINT, not if it exited with code 130.
sub finish {
    my ($code) = @_;
    kill 'KILL', grep { defined } $program, $witness;
    waitpid $witness, 0 if $witness;
    # Do not raise a signal that dumps core, because this process's core file would overwrite the program's.
    raise($name_of[$fatal]) if $fatal && $code == 128 + $fatal && $name_of[$fatal] !~ $dumps_core;
    exit $code;
}

# ---- the program ----------------------------------------------------------------------------------------------------

# Returns 0 if the program exists and is executable. Otherwise returns the exit code that a shell would use: 126 if the
# program is not executable, or 127 if it was not found.
sub find_program {
    my ($name) = @_;
    my ($path) = ((map { /^PATH=(.*)/s } @environment), '/bin:/usr/bin');
    my @files = $name =~ m{/} ? $name : map { ($_ eq '' ? '.' : $_) . "/$name" } split /:/, $path || ':', -1;
    local $SIG{__WARN__} = sub { };
    return 0 if grep { -f && POSIX::access($_, POSIX::X_OK()) } @files;
    return $name =~ m{/} && -e $name ? 126 : 127;
}

# Starts the user's program with the original environment and signal settings. Returns its PID, or 0 if the fork failed.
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
            # Resume a stopped JVM. Otherwise its session would expire, and nothing would terminate the program.
            kill 'CONT', $vm if $pid == $vm;
            next;
        }
        my $signal = $status & 127;
        my $code = $signal ? 128 + $signal : $status >> 8;
        finish($code) if $pid == $vm;
        undef $witness if $witness && $pid == $witness;
        next if !$is_program;
        # Report pending signals first, so that the JVM learns of a signal before it learns of the resulting exit.
        pass_signals(0, 'has ended');
        ($program, $to_program, $asked_stop, $fatal) = (undef, undef, undef, $signal);
        tell_vm('ended', $code);
    }
    return;
}

# ---- signals --------------------------------------------------------------------------------------------------------

# Starts the witness, a helper process in the same process group. A process cannot tell whether a signal was sent to it
# alone or to its whole group. The witness blocks all signals and reports whether a given signal is pending, which shows
# that the signal was sent to the group.
sub start_witness {
    ($from_witness, my $answers) = new_pipe();
    (my $questions, $to_witness) = new_pipe();
    $witness = spawn(sub {
        close $_ for grep { defined } $to_witness, $to_vm, $from_vm, $to_program;
        # Rename this process, so that a command such as `pkill -f grove` does not signal it. Such a signal would be
        # mistaken for a signal to the whole group.
        local $0 = 'signal-witness';
        my $pending = POSIX::SigSet->new;
        while (my $name = <$questions>) {
            chomp $name;
            POSIX::sigpending($pending);
            my $is_pending = $pending->ismember($number_of{$name});
            # Ignoring a pending signal discards it, so that it is reported only once.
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
        # The witness did not answer, so it was killed or stopped. Replace it.
        kill 'KILL', $witness if $witness;
        start_witness();
    }
    $group_until{$name} = now() if $answer;
    return $time <= ($group_until{$name} // -1) ? 1 : 0;
}

# Sends a signal to the given processes. If the signal has already reached this process group, skips the processes in
# the group, so that they do not receive it twice.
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

# Forwards the queued signals that arrived at least $age seconds ago to the program, and reports them to the JVM.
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

# Sends a signal to this process, with the signal's default action in effect.
sub raise {
    my ($name) = @_;
    local $SIG{$name} = 'DEFAULT' if $name ne 'KILL';
    kill $name, $$;
    return;
}

# Stops this process, as after Ctrl-Z, and returns when it is continued. If a job is in progress, the JVM keeps running
# so that it keeps the lock. Otherwise the JVM is stopped too, so that it does not acquire a lock in the meantime.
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

# Waits until $reading is readable, $writing is writable, a signal arrives, or $seconds have passed. Returns true if
# $reading is readable.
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
    # Poll quickly while signals are queued, and after the JVM has closed its pipe, which means that it is about to
    # exit.
    read_requests() if ready($from_vm, $to_program, @arrivals || !$from_vm ? 0.005 : $WAIT_MAX);
    feed_program() if $to_program;
}
