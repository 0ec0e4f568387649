package io.grove.cli.certs;

import io.grove.api.internal.health.InitialMembers;
import io.grove.cli.certs.CertsException.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The recommended configuration of an ensemble: each member's settings, and a policy that names the administrator.
 *
 * @param cluster the name of the ensemble
 * @param members the entries of the setting {@code members}
 * @param settings the template of a member's settings
 * @param joins whether the last member joins the others, which run already
 */
public record EnsembleSetup(String cluster, List<String> members, String settings, boolean joins) {
    private static final String ID = "[\\w-]{1,63}";

    /** The setup of a new ensemble. It rejects what a member would reject, and overwrites no file. */
    public static EnsembleSetup create(CertificateFolder directory, String cluster, String list) throws CertsException {
        require(cluster.matches(ID), "'" + cluster + "' is not a valid cluster name: use letters, digits, '-' and '_'");
        String advice = "use 'grove certs add' for another member, or --folder for another ensemble";
        CertificateFolder.rejectExisting(directory.file("policy.yaml"), advice);
        List<String> members = new ArrayList<>();
        for (String member : List.of(list.strip().split("\\s*,\\s*"))) {
            require(!add(members, member), "two members have the same host and ports");
            CertificateFolder.rejectExisting(settingsFile(directory, member), advice);
        }
        require(
                InitialMembers.isValidCount(members.size()),
                "an ensemble starts with " + InitialMembers.COUNTS + " members");
        // All members share the admin port's password, so that one scrape job reaches them.
        String settings = template("member.properties")
                .replace("@PASSWORD@", UUID.randomUUID().toString());
        return new EnsembleSetup(cluster, members, settings, false);
    }

    /** The setup in a directory's settings files, with one more member; null if there are no such files. */
    public static @Nullable EnsembleSetup join(CertificateFolder directory, String id, String host)
            throws CertsException {
        List<String> members = new ArrayList<>();
        Properties settings = new Properties();
        String template = "";
        for (String name : Files.exists(directory.file("")) ? directory.names() : List.<String>of()) {
            try {
                String text = Files.readString(settingsFile(directory, name));
                settings.load(new StringReader(text));
                template = template.isEmpty() ? asTemplate(text, name) : template;
            } catch (NoSuchFileException ofAClient) {
                continue;
            } catch (IOException | IllegalArgumentException e) {
                throw new CertsException(Reason.UNUSABLE, name + ".properties can't be read: " + e.getMessage());
            }
            // Takes each member's address only from its own settings file, because the other files may list an outdated
            // address.
            Stream.of(settings.getProperty("members", "").split("\\s*,\\s*"))
                    .filter(entry -> entry.startsWith(name + "="))
                    .forEach(members::add);
        }
        String cluster = settings.getProperty("cluster");
        if (cluster == null) {
            return null;
        }
        add(members, id + "=" + (host.matches("[^\\[]*:.*") ? "[" + host + "]" : host));
        return new EnsembleSetup(cluster, members, template, true);
    }

    /**
     * Turns an existing member's settings into the template for a new member, so that the operator's changes are kept.
     */
    private static String asTemplate(String settings, String id) {
        return settings.replaceAll("(?<=member |tls/)" + Pattern.quote(id) + "(?=,|\\.crt|\\.key)", "@MEMBER@")
                .replaceAll("(?m)^\\h*member\\h*[=:].*", "member=@MEMBER@")
                .replaceAll("(?m)^\\h*members\\h*[=:](?:.*\\\\\\R)*.*", "members=@MEMBERS@")
                .replaceAll("(?m)^\\h*join\\h*[=:].*", "join=@JOIN@")
                .replaceAll("(?m)^\\h*(?=(zone|restore\\.file|bootstrap)\\h*[=:])", "#");
    }

    /** Adds {@code ID=HOST}, and returns whether it has replaced an earlier member at the same address. */
    private static boolean add(List<String> members, String member) throws CertsException {
        String entry = member.matches(".*:\\d+") ? member : member + ":4101:4102:4103";
        require(
                entry.matches(ID + "=(\\[.+]|[\\w.-]+)(:\\d+){3}"),
                "'" + member + "' is not a valid member: give an id of letters, digits, '-' and '_', and a host without"
                        + " wildcards, with no ports or all three; put an IPv6 address in brackets");
        boolean replaces = members.removeIf(other -> other.endsWith(entry.substring(entry.indexOf('='))));
        members.add(entry);
        return replaces;
    }

    private static void require(boolean condition, String problem) throws CertsException {
        if (!condition) {
            throw new CertsException(Reason.WRONG_NAME, problem);
        }
    }

    private static Path settingsFile(CertificateFolder directory, String member) {
        return directory.file(member.replaceFirst("=.*", "") + ".properties");
    }

    /** Writes the new files, and returns instructions for the next steps, which refer to the directory by this name. */
    public String write(CertificateFolder dir, String directory) throws CertsException {
        List<String> fresh = joins ? List.of(members.getLast()) : members;
        for (String member : fresh) {
            String own = settings.contains("@JOIN@") ? settings : settings + "\njoin=@JOIN@\n";
            CertificateFolder.write(settingsFile(dir, member), fill(own, member), CertificateFolder.SECRET);
        }
        if (!joins) {
            CertificateFolder.write(
                    dir.file("policy.yaml"), fill(template("policy.yaml"), ""), CertificateFolder.PUBLIC);
        }
        return fill(template(joins ? "join.txt" : "start.txt"), fresh.getFirst())
                .replace("@DIRECTORY@", directory);
    }

    private String fill(String template, String member) {
        return template.replace("@CLUSTER@", cluster)
                .replace("@MEMBER@", member.replaceFirst("=.*", ""))
                .replace("@PEER@", member.replaceFirst(".*=(.*):\\d+(:\\d+):\\d+", "$1$2"))
                .replace("@MEMBERS@", String.join(",", members))
                .replace("@SERVERS@", String.join(",", members).replaceAll(ID + "=([^,]*)(:\\d+){2}", "$1"))
                .replace("@JOIN@", String.valueOf(joins));
    }

    private static String template(String name) throws CertsException {
        try (InputStream in = Objects.requireNonNull(EnsembleSetup.class.getResourceAsStream(name))) {
            return new String(in.readAllBytes(), StandardCharsets.US_ASCII);
        } catch (IOException e) {
            throw new CertsException(Reason.UNUSABLE, "the template " + name + " can't be read: " + e.getMessage());
        }
    }
}
