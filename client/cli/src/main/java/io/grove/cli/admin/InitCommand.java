package io.grove.cli.admin;

import io.grove.cli.JsonLine;
import io.grove.client.GroveAdmin;
import picocli.CommandLine.Command;

/** {@code grove init}: creates an ensemble from members that wait with empty data directories. */
@Command(
        name = "init",
        description = {
            "Creates a new ensemble from members that wait with empty data directories.",
            "All members must be running. The ensemble is empty, or has the backup in their setting restore.file.",
            "Changes nothing if the ensemble exists. Never run it at each start: if all volumes were missing, it would"
                    + " replace the ensemble with an empty one."
        })
public final class InitCommand extends SessionsCommand.AdminCommand {
    @Override
    protected int run(GroveAdmin admin) {
        boolean isCreated = await(admin.initEnsemble());
        String text = isCreated ? "created a new ensemble" : "the ensemble already exists";
        output().result(new JsonLine().put("created", isCreated), isCreated, text);
        return 0;
    }
}
