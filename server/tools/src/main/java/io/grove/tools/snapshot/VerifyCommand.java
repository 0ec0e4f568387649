package io.grove.tools.snapshot;

import io.grove.cli.JsonLine;
import io.grove.machine.MachineState;
import io.grove.migration.SnapshotFileCommand;
import java.util.HexFormat;
import picocli.CommandLine.Command;

/** {@code grove snapshot verify}: checks that a file is complete and intact. */
@Command(
        name = "verify",
        description =
                "Checks that a file is complete and intact. Exit codes: 0 it is, 1 it is not, 2 there is no file.")
final class VerifyCommand extends SnapshotFileCommand {

    @Override
    protected int run(MachineState state, long bytes) {
        String ensemble = ensemble();
        String digest = HexFormat.of().toHexDigits(state.digest());
        JsonLine fields = new JsonLine()
                .put("file", file().toString())
                .put("ok", true)
                .put("zxid", state.zxid())
                .put("digest", digest)
                .put("ensemble", ensemble);
        String text = file() + ": complete and intact, zxid " + state.zxid() + ", digest " + digest
                + (ensemble == null ? "" : ", ensemble " + ensemble);
        output().result(fields, state.zxid(), text);
        return 0;
    }
}
