import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.serialization.StringSerializer;

/** Replaces a topic, which makes Kafka write its metadata, and produces a message. Its argument is BROKER. */
public final class KafkaApplication {
    private static final long PAUSE_MS = 2_000;
    private static final String PREFIX = "temporary-";

    private KafkaApplication() {}

    public static void main(String[] arguments) throws InterruptedException {
        Map<String, Object> broker = Map.of("bootstrap.servers", arguments[0]);
        try (Admin admin = Admin.create(broker);
                var producer = new KafkaProducer<>(broker, new StringSerializer(), new StringSerializer())) {
            Report.repeat(PAUSE_MS, number -> {
                long began = System.nanoTime();
                Set<String> topics = admin.listTopics().names().get();
                admin.createTopics(List.of(new NewTopic(PREFIX + number, 1, (short) 1)))
                        .all()
                        .get();
                for (String topic : topics) {
                    if (topic.startsWith(PREFIX)) {
                        delete(admin, topic);
                    }
                }
                long offset = producer.send(new ProducerRecord<>("messages", "text"))
                        .get()
                        .offset();
                Report.say("added", began, System.nanoTime(), offset);
            });
        }
    }

    private static void delete(Admin admin, String topic) throws InterruptedException, ExecutionException {
        try {
            admin.deleteTopics(List.of(topic)).all().get();
        } catch (ExecutionException failure) {
            // Until it restarts, the broker lists topics whose creation a restore has undone.
            if (!(failure.getCause() instanceof UnknownTopicOrPartitionException)) {
                throw failure;
            }
        }
    }
}
