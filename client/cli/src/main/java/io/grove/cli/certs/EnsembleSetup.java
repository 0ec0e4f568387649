package io.grove.cli.certs;

import io.grove.cli.certs.CertsException.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The recommended configuration of an ensemble: each member's settings, and a policy that names the administrator.
 *
 * @param cluster the name of the ensemble
 * @param members the entries of the setting {@code members}
 * @param password protects the admin port; all members share it, so that one scrape job reaches them
 * @param joins whether the last member joins the others, which run already
 */
public record EnsembleSetup(String cluster, List<String> members, String password, boolean joins) {
    private static final String ID = "[\\w-]{1,63}";

    /** The setup of a new ensemble. It rejects what a member would reject, and overwrites no file. */
    public static EnsembleSetup create(CertificateFolder folder, String cluster, String list) throws CertsException {
        require(cluster.matches(ID), "'" + cluster + "' is not a valid cluster name: use letters, digits, '-' and '_'");
        String advice = "use 'grove certs add' for another member, or --folder for another ensemble";
        CertificateFolder.refuseExisting(folder.file("policy.yaml"), advice);
        List<String> members = new ArrayList<>();
        for (String member : List.of(list.strip().split("\\s*,\\s*"))) {
            require(!add(members, member), "two members have the same host and ports");
            CertificateFolder.refuseExisting(settingsFile(folder, member), advice);
        }
        require(Set.of(1, 3, 5).contains(members.size()), "an ensemble starts with 1, 3 or 5 members");
        return new EnsembleSetup(cluster, members, UUID.randomUUID().toString(), false);
    }

    /** The setup in a directory's settings files, with one more member; null if there are no such files. */
    public static @Nullable EnsembleSetup join(CertificateFolder folder, String id, String host) throws CertsException {
        List<String> members = new ArrayList<>();
        Properties settings = new Properties();
        for (String name : Files.exists(folder.file("")) ? folder.names() : List.<String>of()) {
            try (InputStream in = Files.newInputStream(settingsFile(folder, name))) {
                settings.load(in);
            } catch (NoSuchFileException ofAClient) {
                continue;
            } catch (IOException | IllegalArgumentException e) {
                throw new CertsException(Reason.UNUSABLE, name + ".properties can't be read: " + e.getMessage());
            }
            // Only a member's own file counts, because the other files may list an address that was corrected.
            Stream.of(settings.getProperty("members", "").split("\\s*,\\s*"))
                    .filter(entry -> entry.startsWith(name + "="))
                    .forEach(members::add);
        }
        String cluster = settings.getProperty("cluster");
        if (cluster == null) {
            return null;
        }
        add(members, id + "=" + (host.matches("[^\\[]*:.*") ? "[" + host + "]" : host));
        return new EnsembleSetup(cluster, members, settings.getProperty("admin.password", ""), true);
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

    private static Path settingsFile(CertificateFolder folder, String member) {
        return folder.file(member.replaceFirst("=.*", "") + ".properties");
    }

    /** Writes the new files, and returns the next steps, in which the directory has this name. */
    public String write(CertificateFolder folder, String directory) throws CertsException {
        List<String> fresh = joins ? List.of(members.get(members.size() - 1)) : members;
        for (String member : fresh) {
            String settings = fill("member.properties", member).replace("@JOIN@", String.valueOf(joins));
            CertificateFolder.write(settingsFile(folder, member), settings, CertificateFolder.SECRET);
        }
        if (!joins) {
            CertificateFolder.write(folder.file("policy.yaml"), fill("policy.yaml", ""), CertificateFolder.PUBLIC);
        }
        return fill(joins ? "join.txt" : "start.txt", fresh.get(0)).replace("@DIRECTORY@", directory);
    }

    private String fill(String template, String member) throws CertsException {
        try (InputStream in = Objects.requireNonNull(EnsembleSetup.class.getResourceAsStream(template))) {
            return new String(in.readAllBytes(), StandardCharsets.US_ASCII)
                    .replace("@CLUSTER@", cluster)
                    .replace("@MEMBER@", member.replaceFirst("=.*", ""))
                    .replace("@PEER@", member.replaceFirst(".*=(.*):\\d+(:\\d+):\\d+", "$1$2"))
                    .replace("@MEMBERS@", String.join(",", members))
                    .replace("@SERVERS@", String.join(",", members).replaceAll(ID + "=([^,]*)(:\\d+){2}", "$1"))
                    .replace("@PASSWORD@", password);
        } catch (IOException e) {
            throw new CertsException(Reason.UNUSABLE, "the template " + template + " can't be read: " + e.getMessage());
        }
    }
}
