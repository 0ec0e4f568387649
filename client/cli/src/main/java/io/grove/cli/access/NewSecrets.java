package io.grove.cli.access;

import io.grove.cli.JsonLine;
import io.grove.cli.Listing;
import io.grove.cli.file.NewFile;
import io.grove.cli.file.OwnerOnly;
import io.grove.client.AccessEdit;
import io.grove.client.GroveAdmin;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.UserSecret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The base of commands that generate secrets. If the ensemble may have stored a secret, the user gets it even when the
 * command fails.
 */
abstract class NewSecrets extends PolicyCommand {
    /** The failures after which the policy change may nevertheless have been applied. */
    private static final Set<Reason> UNKNOWN =
            Set.of(Reason.OUTCOME_UNKNOWN, Reason.REQUEST_TIMEOUT, Reason.CLOSED, Reason.INTERNAL);

    @Option(
            names = "--folder",
            paramLabel = "DIR",
            description = "Writes the secret to a new file DIR/NAME.auth, for --auth-file, instead of printing it.")
    private @Nullable Path directory;

    /** Applies the edits and gives each user a new secret, in one atomic change. */
    final int addSecrets(GroveAdmin admin, List<? extends AccessEdit> first, List<String> users) {
        addSecrets(admin, first, OptionalLong.empty(), users, version -> {});
        return 0;
    }

    /**
     * Applies the edits and adds the secrets if the policy has the expected version; {@code done} gets the new version
     * before the secrets are printed.
     */
    final void addSecrets(
            GroveAdmin admin,
            List<? extends AccessEdit> first,
            OptionalLong expectedVersion,
            List<String> users,
            LongConsumer done) {
        List<AccessEdit> edits = new ArrayList<>(first);
        Map<String, UserSecret> secrets = new LinkedHashMap<>();
        for (String user : users) {
            UserSecret secret = UserSecret.generate();
            if (secrets.put(user, secret) != null) {
                throw wrongUsage("the user " + user + " is named twice");
            }
            edits.add(new AccessEdit.AddSecret(user, secret));
        }
        List<Path> files = directory == null || users.isEmpty() ? List.of() : write(directory, secrets);
        try {
            done.accept(await(admin.changePolicy(edits, expectedVersion)));
        } catch (GroveException e) {
            if (UNKNOWN.contains(e.reason()) && !users.isEmpty()) {
                print(secrets);
                output().incomplete("keep the secrets: they are valid if 'grove user list' shows their IDs");
            } else {
                delete(files);
            }
            throw e;
        }
        if (users.isEmpty()) {
            return;
        }
        print(secrets);
        if (directory == null) {
            output().remark("A secret is shown only once. Clients use it as a password: digest:NAME:SECRET");
        }
    }

    /** Writes the secrets to disk before they are sent to the ensemble. */
    private List<Path> write(Path directory, Map<String, UserSecret> secrets) {
        try {
            Files.createDirectories(directory, OwnerOnly.directory());
        } catch (IOException e) {
            throw wrongUsage(directory + " is not a directory, and could not be created");
        }
        List<Path> files = new ArrayList<>();
        try {
            secrets.forEach((user, secret) -> {
                Path file = file(directory, user);
                if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
                    throw wrongUsage(file + " exists; a secret is never overwritten");
                }
                new NewFile(file).create("digest:" + user + ":" + secret.text() + "\n", OwnerOnly.file());
                files.add(file);
            });
        } catch (RuntimeException e) {
            delete(files);
            throw e;
        }
        return files;
    }

    private static Path file(Path directory, String user) {
        return directory.resolve(user + ".auth");
    }

    private void delete(List<Path> files) {
        for (Path file : files) {
            try {
                Files.deleteIfExists(file);
            } catch (IOException e) {
                output().incomplete(file + " could not be deleted; its secret is not valid");
            }
        }
    }

    private void print(Map<String, UserSecret> secrets) {
        String field = directory == null ? "secret" : "file";
        Listing listing = output().listing("USER", "ID", field.toUpperCase(Locale.ROOT));
        secrets.forEach((user, secret) -> {
            String value =
                    directory == null ? secret.text() : file(directory, user).toString();
            listing.add(
                    new JsonLine().put("user", user).put("id", secret.id()).put(field, value),
                    value,
                    user,
                    secret.id(),
                    value);
        });
        listing.end();
    }
}
