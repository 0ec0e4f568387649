import io.grove.test.TestEnsemble;

/** Uses each of three members in this JVM, so that followers forward writes to the leader. */
final class UseTestEnsemble {
    private UseTestEnsemble() {}

    public static void main(String[] arguments) throws InterruptedException {
        try (TestEnsemble ensemble = TestEnsemble.start(3)) {
            for (String member : ensemble.servers().split(",", -1)) {
                UseClient.main(new String[] {member});
            }
        }
    }
}
