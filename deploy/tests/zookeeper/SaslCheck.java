import java.util.stream.Collectors;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/** {@code SERVERS create|list PATH}: prints the identities in the ACL of a new or existing znode, or the error. */
public final class SaslCheck {
    private SaslCheck() {}

    @SuppressWarnings("try") // ZooKeeper.close() may throw InterruptedException.
    public static void main(String[] arguments) throws Exception {
        String path = arguments[2];
        try (ZooKeeper client = new ZooKeeper(arguments[0], 30_000, event -> {})) {
            if (arguments[1].equals("create")) {
                client.create(path, new byte[0], ZooDefs.Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
            }
            System.out.println(client.getACL(path, null).stream()
                    .map(entry ->
                            entry.getId().getScheme() + ":" + entry.getId().getId())
                    .sorted()
                    .collect(Collectors.joining(" ")));
        } catch (KeeperException refused) {
            System.out.println(refused.code());
        }
    }
}
