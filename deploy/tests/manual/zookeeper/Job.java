import org.apache.curator.framework.CuratorFramework;
import org.apache.shardingsphere.elasticjob.api.JobConfiguration;
import org.apache.shardingsphere.elasticjob.lite.api.bootstrap.impl.ScheduleJobBootstrap;
import org.apache.shardingsphere.elasticjob.reg.zookeeper.ZookeeperConfiguration;
import org.apache.shardingsphere.elasticjob.reg.zookeeper.ZookeeperRegistryCenter;
import org.apache.shardingsphere.elasticjob.simple.job.SimpleJob;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.data.Stat;

/** An ElasticJob instance with default settings. Its job creates a znode each second, and prints it for check.py. */
public final class Job {
    private static final String NAMESPACE = "jobs";

    public static void main(String[] arguments) {
        ZookeeperRegistryCenter registry =
                new ZookeeperRegistryCenter(new ZookeeperConfiguration(arguments[0], NAMESPACE));
        registry.init();
        SimpleJob job = context -> write(registry.getClient());
        JobConfiguration eachSecond =
                JobConfiguration.newBuilder("invoices", 1).cron("* * * * * ?").build();
        new ScheduleJobBootstrap(registry, job, eachSecond).schedule();
    }

    private static void write(CuratorFramework client) {
        try {
            Stat stat = new Stat();
            String path = client.create()
                    .storingStatIn(stat)
                    .creatingParentsIfNeeded()
                    .withMode(CreateMode.PERSISTENT_SEQUENTIAL)
                    .forPath("/runs/n-");
            long session = client.getZookeeperClient().getZooKeeper().getSessionId();
            System.out.println(session + " /" + NAMESPACE + path + " " + stat.getCzxid());
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
