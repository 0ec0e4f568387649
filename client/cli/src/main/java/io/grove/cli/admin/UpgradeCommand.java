package io.grove.cli.admin;

import io.grove.cli.GroveCli;
import io.grove.cli.JsonLine;
import io.grove.cli.TextTable;
import io.grove.client.GroveAdmin;
import io.grove.client.UpgradeState;
import java.util.TreeMap;
import picocli.CommandLine.Command;

/** {@code grove upgrade}: completes a rolling upgrade, for administrators. */
@Command(
        name = "upgrade",
        description = "Finishes a rolling upgrade. Requires an administrator or the members duty.",
        subcommands = UpgradeCommand.Finish.class)
public final class UpgradeCommand {
    private UpgradeCommand() {}

    /** Raises the feature level. */
    @Command(
            name = "finish",
            description = {
                "Raises the feature level to the highest level that all members support.",
                "Afterwards no member can be downgraded. Exit codes: 0 success; 5 a member did not report its level,",
                "or supports a lower level than another member."
            })
    static final class Finish extends SessionsCommand.AdminCommand {
        @Override
        protected int run(GroveAdmin admin) {
            UpgradeState state = await(admin.finishUpgrade());
            TreeMap<String, Integer> levels = new TreeMap<>(state.knownLevels());
            JsonLine known = new JsonLine();
            TextTable table = new TextTable("feature level", String.valueOf(state.featureLevel()));
            levels.forEach((member, level) -> {
                known.put(member, level);
                table.row(member, level == 0 ? "did not say" : "knows " + level);
            });
            JsonLine fields = new JsonLine()
                    .put("feature_level", state.featureLevel())
                    .put("finished", state.isFinished())
                    .put("known", known);
            output().result(fields, state.featureLevel(), table);
            return state.isFinished() ? 0 : GroveCli.DEGRADED;
        }
    }
}
