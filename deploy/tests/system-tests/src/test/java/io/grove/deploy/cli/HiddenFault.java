package io.grove.deploy.cli;

import static org.awaitility.Awaitility.await;

import io.grove.api.internal.net.FreePorts;
import io.grove.deploy.cli.BreakableEnsemble.MemberLink;
import io.grove.deploy.cli.BreakableEnsemble.Port;
import io.grove.server.testing.TestAuthority;
import io.grove.server.testing.TestEnsemble;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Faults that a running ensemble may hide until a member stops. Each fault affects one member, or its link to another.
 */
enum HiddenFault {
    CUT_BOTH_WAYS("cannot reach"),
    CUT_RAFT_PORT_ONE_WAY("Raft address"),
    CUT_PEER_PORT_ONE_WAY("peer address"),
    WRONG_ADDRESS_IN_USE("in the setting members"),
    WRONG_ADDRESS_ON_DISK("with the settings and certificates on disk, it does not reach"),
    OWN_PORTS_CHANGED("its settings on disk move it"),
    OWN_CLIENT_PORT_CHANGED("its settings on disk move it"),
    UNKNOWN_SETTING("a line has an unknown key"),
    STATE_LIMIT_TOO_LOW("less than the state's size"),
    SETTINGS_DELETED("a file that exists"),
    FOREIGN_LISTEN_HOST("listen.host"),
    TLS_TURNED_OFF("accepts only TLS"),
    KEY_OF_ANOTHER_CERTIFICATE("private key"),
    CERTIFICATES_OF_ANOTHER_CA("which is not a CA in peer.tls.trust.file"),
    JAAS_FILE_DELETED("sasl.jaas.file"),
    RESTORE_FILE_MISSING("gone.snapshot"),
    MARKER_DELETED("grove.member is missing"),
    LOG_DAMAGED("is damaged at byte");

    /** Undoes a fault. */
    interface Repair {
        void run() throws Exception;
    }

    /** The text that {@code grove doctor} must print for this fault. */
    final String symptom;

    HiddenFault(String symptom) {
        this.symptom = symptom;
    }

    boolean isOfLink() {
        return name().startsWith("CUT_") || this == WRONG_ADDRESS_IN_USE;
    }

    Repair inject(BreakableEnsemble ensemble, String member, String other) throws Exception {
        Path settings = ensemble.settingsFile(member);
        return switch (this) {
            case CUT_BOTH_WAYS ->
                cut(
                        ensemble,
                        new MemberLink(member, other, Port.RAFT),
                        new MemberLink(member, other, Port.PEER),
                        new MemberLink(other, member, Port.RAFT),
                        new MemberLink(other, member, Port.PEER));
            case CUT_RAFT_PORT_ONE_WAY -> cut(ensemble, new MemberLink(member, other, Port.RAFT));
            case CUT_PEER_PORT_ONE_WAY -> cut(ensemble, new MemberLink(member, other, Port.PEER));
            case WRONG_ADDRESS_IN_USE -> withRestarts(ensemble, member, changePorts(ensemble, member, other));
            case WRONG_ADDRESS_ON_DISK -> changePorts(ensemble, member, other);
            case OWN_PORTS_CHANGED -> changePorts(ensemble, member, member);
            case UNKNOWN_SETTING -> edit(settings, text -> text + "admin.pasword=hunter2\n");
            case STATE_LIMIT_TOO_LOW -> edit(settings, text -> text + "state.bytes.max=64KiB\n");
            case OWN_CLIENT_PORT_CHANGED -> {
                String entry = ensemble.entry(member, member);
                String wrong = entry.replaceFirst(":\\d+", ":" + FreePorts.next());
                yield edit(settings, text -> text.replace(entry, wrong));
            }
            case SETTINGS_DELETED -> delete(settings);
            case FOREIGN_LISTEN_HOST -> edit(settings, text -> text.replace("host=127.0.0.1", "host=192.0.2.1"));
            case TLS_TURNED_OFF -> edit(settings, text -> text.replaceAll("peer.tls.*\n", ""));
            case KEY_OF_ANOTHER_CERTIFICATE -> {
                String key = TestAuthority.of("ca").issue("CN=" + member).getPrivateKeyPEM();
                yield edit(ensemble.file(member, "peer.key"), text -> key);
            }
            case CERTIFICATES_OF_ANOTHER_CA -> installOtherCa(ensemble, member);
            case JAAS_FILE_DELETED -> delete(ensemble.file(member, "jaas.conf"));
            case RESTORE_FILE_MISSING ->
                edit(settings, text -> text + "restore.file=" + ensemble.file(member, "gone.snapshot") + "\n");
            case MARKER_DELETED -> delete(ensemble.file(member, "data/grove.member"));
            case LOG_DAMAGED -> damageLog(ensemble.file(member, "data"));
        };
    }

    private static Repair cut(BreakableEnsemble ensemble, MemberLink... ways) throws IOException {
        for (MemberLink way : ways) {
            ensemble.cut(way);
        }
        return () -> {
            for (MemberLink way : ways) {
                ensemble.connect(way);
            }
        };
    }

    private static Repair changePorts(BreakableEnsemble ensemble, String member, String listed) throws IOException {
        String entry = ensemble.entry(member, listed);
        String wrong = entry.replaceFirst(":\\d+:\\d+$", ":" + FreePorts.next() + ":" + FreePorts.next());
        return edit(ensemble.settingsFile(member), text -> text.replace(entry, wrong));
    }

    private static Repair withRestarts(BreakableEnsemble ensemble, String member, Repair ofFile) throws Exception {
        ensemble.stop(member);
        ensemble.start(member);
        return () -> {
            ofFile.run();
            ensemble.stop(member);
            ensemble.start(member);
        };
    }

    /**
     * Replaces the member's certificate, key and trusted CA with those of another CA. They match each other, so only a
     * connection to another member shows the fault.
     */
    private static Repair installOtherCa(BreakableEnsemble ensemble, String member) throws Exception {
        List<Repair> repairs = new ArrayList<>();
        for (String name : List.of("peer.crt", "peer.key", "peer-ca.crt")) {
            repairs.add(edit(ensemble.file(member, name), text -> text));
        }
        TestAuthority other = TestAuthority.of("other");
        other.write(ensemble.home(member), "peer", other.issue("CN=" + member));
        return () -> {
            for (Repair repair : repairs) {
                repair.run();
            }
        };
    }

    private static Repair edit(Path file, UnaryOperator<String> change) throws IOException {
        String before = Files.readString(file);
        Files.writeString(file, change.apply(before));
        return () -> Files.writeString(file, before);
    }

    private static Repair delete(Path file) throws IOException {
        byte[] content = Files.readAllBytes(file);
        Files.delete(file);
        return () -> Files.write(file, content);
    }

    /** Flips a bit in the first entry, once the member has recorded that entry as committed. */
    private static Repair damageLog(Path data) throws IOException {
        Path memory = data.resolve("grove.memory");
        await().atMost(TestEnsemble.LONG)
                .until(() -> Files.exists(memory) && !Files.readString(memory).contains("committed=-1"));
        flipBitInFirstEntry(data);
        return () -> flipBitInFirstEntry(data);
    }

    private static void flipBitInFirstEntry(Path data) throws IOException {
        Path first;
        try (Stream<Path> files = Files.walk(data.resolve("raft"))) {
            first = files.filter(file -> file.getFileName().toString().matches("log_(inprogress_0|0-\\d+)"))
                    .findFirst()
                    .orElseThrow();
        }
        try (RandomAccessFile content = new RandomAccessFile(first.toFile(), "rw")) {
            content.seek(20);
            int value = content.read();
            content.seek(20);
            content.write(value ^ 1);
        }
    }
}
