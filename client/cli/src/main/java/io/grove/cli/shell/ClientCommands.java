package io.grove.cli.shell;

import io.grove.cli.CommandTable;
import io.grove.cli.access.AccessCommand;
import io.grove.cli.access.ApplyCommand;
import io.grove.cli.access.CanICommand;
import io.grove.cli.access.CertsCommand;
import io.grove.cli.access.RoleCommand;
import io.grove.cli.access.TenantCommand;
import io.grove.cli.access.UserCommand;
import io.grove.cli.access.WhoAmICommand;
import io.grove.cli.admin.AuditCommand;
import io.grove.cli.admin.BenchCommand;
import io.grove.cli.admin.DoctorCommand;
import io.grove.cli.admin.InitCommand;
import io.grove.cli.admin.MembersCommand;
import io.grove.cli.admin.SessionsCommand;
import io.grove.cli.admin.StatusCommand;
import io.grove.cli.admin.TopCommand;
import io.grove.cli.admin.UpgradeCommand;
import io.grove.cli.history.BackupCommand;
import io.grove.cli.history.HistoryCommand;
import io.grove.cli.lock.ElectCommand;
import io.grove.cli.lock.LockCommand;
import io.grove.cli.lock.LocksCommand;
import io.grove.cli.znode.AclCommand;
import io.grove.cli.znode.AddCommand;
import io.grove.cli.znode.CountCommand;
import io.grove.cli.znode.CpCommand;
import io.grove.cli.znode.CreateCommand;
import io.grove.cli.znode.DiffCommand;
import io.grove.cli.znode.GetCommand;
import io.grove.cli.znode.LsCommand;
import io.grove.cli.znode.MvCommand;
import io.grove.cli.znode.QuotaCommand;
import io.grove.cli.znode.RmCommand;
import io.grove.cli.znode.ScanCommand;
import io.grove.cli.znode.SetCommand;
import io.grove.cli.znode.StatCommand;
import io.grove.cli.znode.SyncCommand;
import io.grove.cli.znode.TreeCommand;
import io.grove.cli.znode.WatchCommand;
import java.util.List;
import java.util.Set;
import picocli.CommandLine;

/** The client commands of {@code grove} and {@code grove shell}. */
public final class ClientCommands implements CommandTable {
    /** All command classes, in the order in which the help lists them. */
    private static final List<Class<?>> ALL = List.of(
            LsCommand.class,
            GetCommand.class,
            CreateCommand.class,
            SetCommand.class,
            AddCommand.class,
            RmCommand.class,
            StatCommand.class,
            ScanCommand.class,
            CountCommand.class,
            TreeCommand.class,
            CpCommand.class,
            MvCommand.class,
            EditCommand.class,
            DiffCommand.class,
            ApplyCommand.class,
            AclCommand.class,
            UserCommand.class,
            RoleCommand.class,
            AccessCommand.class,
            TenantCommand.class,
            CanICommand.class,
            QuotaCommand.class,
            WatchCommand.class,
            LockCommand.class,
            ElectCommand.class,
            LocksCommand.class,
            SyncCommand.class,
            WhoAmICommand.class,
            SessionsCommand.class,
            InitCommand.class,
            MembersCommand.class,
            HistoryCommand.class,
            BackupCommand.class,
            UpgradeCommand.class,
            CertsCommand.class,
            ContextCommand.class,
            StatusCommand.class,
            DoctorCommand.class,
            TopCommand.class,
            AuditCommand.class,
            ShellCommand.class,
            BenchCommand.class,
            CompletionCommand.class,
            CompleteCommand.class,
            ConnectionHelp.class,
            CommandLine.HelpCommand.class);

    /** Commands with sessions, signals or files of their own, which are not available in {@code grove shell}. */
    private static final Set<Class<?>> NOT_IN_THE_SHELL = Set.of(
            LockCommand.class,
            ElectCommand.class,
            InitCommand.class,
            MembersCommand.class,
            HistoryCommand.class,
            BackupCommand.class,
            UpgradeCommand.class,
            CertsCommand.class,
            ContextCommand.class,
            TopCommand.class,
            AuditCommand.class,
            ShellCommand.class,
            BenchCommand.class,
            CompletionCommand.class,
            CompleteCommand.class);

    @Override
    public List<Class<?>> all() {
        return ALL;
    }

    @Override
    public boolean needsAllCommands(Object command) {
        return command == CommandLine.HelpCommand.class
                || command == CompleteCommand.class
                || command == CompletionCommand.class;
    }

    /** Adds the commands of the shell. */
    static CommandLine addToShell(CommandLine line) {
        ALL.stream().filter(command -> !NOT_IN_THE_SHELL.contains(command)).forEach(line::addSubcommand);
        return line;
    }
}
