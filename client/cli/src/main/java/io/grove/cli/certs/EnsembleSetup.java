package io.grove.cli.certs;

import io.grove.cli.certs.CertsException.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The recommended configuration of an ensemble, as files beside its certificates: the settings of each member, and an
 * access policy that names the administrator.
 *
 * @param cluster the name of the ensemble
 * @param addresses each member's host and three ports, by its id
 * @param password protects the admin port; all members share it, so that one scrape job reaches them
 */
public record EnsembleSetup(String cluster, Map<String, String> addresses, String password) {
    /** The name of the administrator's certificate, which the policy refers to. */
    public static final String ADMINISTRATOR = "admin";

    private static final Pattern ID = Pattern.compile("[\\w-]{1,63}");
    private static final Pattern ADDRESS = Pattern.compile("(\\[.*]|[\\w.-]+)(:[1-9]\\d*){3}");
    private static final int PASSWORD_BYTES = 16;

    /** Rejects what a member would reject at its start. */
    private static EnsembleSetup checked(String cluster, Map<String, String> addresses, String password)
            throws CertsException {
        String rule = ": use 1 to 63 letters, digits, '-' and '_'";
        require(ID.matcher(cluster).matches(), "'" + cluster + "' is not a valid cluster name" + rule);
        for (Map.Entry<String, String> member : addresses.entrySet()) {
            require(
                    ID.matcher(member.getKey()).matches(),
                    "'" + member.getKey() + "' is not a valid member id" + rule + ", such as m1, and give the host"
                            + " separately");
            require(
                    ADDRESS.matcher(member.getValue()).matches(),
                    "'" + member.getValue() + "' is not a member's address: give a host without wildcards, and either"
                            + " no ports or all three");
        }
        require(Set.copyOf(addresses.values()).size() == addresses.size(), "two members have the same host and ports");
        return new EnsembleSetup(cluster, addresses, password);
    }

    private static void require(boolean condition, String problem) throws CertsException {
        if (!condition) {
            throw new CertsException(Reason.WRONG_NAME, problem);
        }
    }

    /** The setup of a new ensemble, with members as {@link MemberNames} reads them. */
    public static EnsembleSetup create(String cluster, String members) throws CertsException {
        Map<String, String> addresses = MemberNames.addresses(members);
        require(
                Set.of(1, 3, 5).contains(addresses.size()),
                "an ensemble starts with 1, 3 or 5 members, not " + addresses.size());
        byte[] random = new byte[PASSWORD_BYTES];
        new SecureRandom().nextBytes(random);
        return checked(cluster, addresses, HexFormat.of().formatHex(random));
    }

    /** The setup that a directory's settings files describe; empty if it has only certificates. */
    public static Optional<EnsembleSetup> read(CertificateFolder folder) throws CertsException {
        Map<String, String> addresses = new LinkedHashMap<>();
        Properties settings = new Properties();
        for (String name : folder.names()) {
            if (Files.exists(folder.settings(name))) {
                load(folder.settings(name), settings);
                String address = MemberNames.addresses(settings.getProperty("members", name))
                        .get(name);
                if (address != null) {
                    addresses.put(name, address);
                }
            }
        }
        return Optional.ofNullable(settings.getProperty("cluster"))
                .map(name -> new EnsembleSetup(name, addresses, settings.getProperty("admin.password", "")));
    }

    private static void load(Path file, Properties settings) throws CertsException {
        try (InputStream in = Files.newInputStream(file)) {
            settings.load(in);
        } catch (IOException | IllegalArgumentException e) {
            throw new CertsException(Reason.UNUSABLE, file + " can't be read: " + e.getMessage());
        }
    }

    /** This setup with one more member, which takes the place of any earlier member at the same address. */
    public EnsembleSetup with(String member, String host) throws CertsException {
        Map<String, String> added = MemberNames.addresses(member + "=" + host);
        Map<String, String> all = new LinkedHashMap<>(addresses);
        all.values().removeAll(added.values());
        all.putAll(added);
        return checked(cluster, all, password);
    }

    /** Fails if {@link #write} would overwrite a file. */
    public void refuseExisting(CertificateFolder folder) throws CertsException {
        CertificateFolder.refuseExisting(
                Stream.concat(addresses.keySet().stream().map(folder::settings), Stream.of(folder.policy()))
                        .toList(),
                "use 'grove certs add' for another member, or --folder for another ensemble");
    }

    /** Writes the files of a new ensemble. */
    public void write(CertificateFolder folder) throws CertsException {
        for (String member : addresses.keySet()) {
            writeSettings(folder, member, false);
        }
        CertificateFolder.write(folder.policy(), template("policy.yaml"), CertificateFolder.PUBLIC);
    }

    /** Writes the settings of one member, for its owner only. */
    public void writeSettings(CertificateFolder folder, String member, boolean joins) throws CertsException {
        String members = addresses.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + entry.getValue())
                .collect(Collectors.joining(","));
        String text = template("member.properties")
                .replace("@CLUSTER@", cluster)
                .replace("@MEMBER@", member)
                .replace("@MEMBERS@", members)
                .replace("@JOIN@", String.valueOf(joins))
                .replace("@PASSWORD@", password);
        CertificateFolder.write(folder.settings(member), text, CertificateFolder.SECRET);
    }

    /** The client addresses of all members, as {@code --servers} takes them. */
    public String servers() {
        return addresses.values().stream()
                .map(address -> address.replaceFirst("(:\\d+){2}$", ""))
                .collect(Collectors.joining(","));
    }

    /** A member's host and peer port, as {@code members add} takes them. */
    public String peerAddress(String member) {
        return Objects.requireNonNull(addresses.get(member)).replaceFirst(":\\d+(:\\d+):\\d+$", "$1");
    }

    private static String template(String name) {
        try (InputStream in = Objects.requireNonNull(EnsembleSetup.class.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.US_ASCII);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
