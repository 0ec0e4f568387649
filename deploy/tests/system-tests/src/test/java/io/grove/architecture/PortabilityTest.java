package io.grove.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.style.Repository;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rules that keep the repository usable on macOS and Windows, and that can be checked on Linux. */
class PortabilityTest {
    private static final Pattern NOT_ON_WINDOWS =
            Pattern.compile("(?i)[<>:\"|?*\\\\]|[. ](/|$)|(^|/)(con|prn|aux|nul|com\\d|lpt\\d)([./]|$)");

    private static final List<String> NEWER_THAN_BASH_3 = List.of(
            "\\b(declare|local|typeset) -\\w*[Aglnu]",
            "\\b(mapfile|readarray|coproc|BASHPID|EPOCHSECONDS|globstar|lastpipe)\\b",
            "\\$\\{\\w+(\\[.*])?(,|\\^|@[A-Za-z])",
            "\\[-\\d+]",
            "\\[\\[ (! )?-v ",
            "&>>|\\|&|;;&|\\bwait -n|\\{\\w+}[<>]",
            // Bash 3.2 misreads quotes in the pattern of a substitution.
            "\\$\\{\\w+//?\\[?\\$'",
            // With set -u, bash 3.2 rejects this expansion if no name matches.
            "\"\\$\\{!\\w+@}\"");

    private static final List<String> GNU_ONLY = List.of(
            "\\breadlink -[fem]",
            "\\b(realpath|nproc|tac|timeout|sha256sum|stat) ",
            "\\bsed (-\\w+ )*-(i |[rz])",
            "\\bsort -\\w*V",
            "\\bgrep -\\w*P",
            "\\b(date -d|env -C|mktemp -p|mv -T|xargs -r)",
            " -(printf|regextype|readable|executable) ",
            "\\b(cat|chmod|cp|find|grep|head|mkdir|mktemp|mv|rm|sed|sort|tail) --\\w");

    /** Flux and Git for Windows do not check out symbolic links. */
    @Test
    void thereAreNoSymbolicLinks() {
        assertThat(Repository.FILES).filteredOn(Files::isSymbolicLink).isEmpty();
    }

    @Test
    void fileNamesAreValidOnWindowsAndDifferInMoreThanCase() {
        List<String> names = Repository.FILES.stream()
                .map(file -> Repository.ROOT.relativize(file).toString().toLowerCase(Locale.ROOT))
                .toList();

        assertThat(names).doesNotHaveDuplicates();
        assertThat(names).filteredOn(NOT_ON_WINDOWS.asPredicate()).isEmpty();
    }

    /** Users run these scripts, directly or through {@code mvn verify}. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "deploy/grove",
                "deploy/release/version",
                "client/cli/src/main/resources/io/grove/cli/program/keeper.sh",
                "client/cli/src/main/resources/io/grove/cli/shell/completion/grove.bash"
            })
    void scriptsUseOnlyWhatMacOsHas(String script) {
        Pattern missing = Pattern.compile(String.join("|", NEWER_THAN_BASH_3) + "|" + String.join("|", GNU_ONLY));

        assertThat(Repository.read(Repository.ROOT.resolve(script)).lines())
                .filteredOn(line -> !line.strip().startsWith("#"))
                .filteredOn(missing.asPredicate())
                .isEmpty();
    }
}
