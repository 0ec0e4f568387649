package io.grove.ratis;

import io.micrometer.core.instrument.MeterRegistry;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.ratis.metrics.MetricRegistries;
import org.apache.ratis.metrics.MetricRegistryInfo;
import org.apache.ratis.metrics.RatisMetricRegistry;
import org.apache.ratis.util.TimeDuration;

/**
 * Exports selected Ratis metrics to Micrometer under Grove's names, and drops the rest at no cost. Ratis finds this
 * class by service loader, once per process. The table of members is therefore static (the only such state in Grove),
 * and keyed by the name under which Ratis registers the member. Public because Ratis instantiates it.
 */
public final class RatisMeters extends MetricRegistries {
    private static final Map<String, Member> MEMBERS = new ConcurrentHashMap<>();

    private final Map<MetricRegistryInfo, RatisMetricRegistry> registries = new ConcurrentHashMap<>();

    /** Called by Ratis. */
    public RatisMeters() {}

    /** A member in this process: its meter registry, and callbacks for the thread that writes its log. */
    record Member(MeterRegistry meters, Runnable beforeEntry, Runnable synced) {}

    /** Must be called before the member's Ratis server is built. */
    static void bind(String memberInGroup, Member member) {
        MEMBERS.put(memberInGroup, member);
    }

    /** Must be called after the member's Ratis server was closed. */
    static void unbind(String memberInGroup) {
        MEMBERS.remove(memberInGroup);
        if (MetricRegistries.global() instanceof RatisMeters bridge) {
            bridge.registries.keySet().stream()
                    .filter(info -> info.getPrefix().equals(memberInGroup))
                    .toList()
                    .forEach(bridge::remove);
        }
    }

    @Override
    public RatisMetricRegistry create(MetricRegistryInfo info) {
        return registries.computeIfAbsent(info, key -> new RatisMeterBridge(key, MEMBERS.get(key.getPrefix())));
    }

    @Override
    public boolean remove(MetricRegistryInfo info) {
        RatisMetricRegistry removed = registries.remove(info);
        if (removed instanceof RatisMeterBridge bridge) {
            bridge.close();
        }
        return removed != null;
    }

    @Override
    public Optional<RatisMetricRegistry> get(MetricRegistryInfo info) {
        return Optional.ofNullable(registries.get(info));
    }

    @Override
    public Set<MetricRegistryInfo> getMetricRegistryInfos() {
        return Set.copyOf(registries.keySet());
    }

    @Override
    public Collection<RatisMetricRegistry> getMetricRegistries() {
        return List.copyOf(registries.values());
    }

    @Override
    public void clear() {
        getMetricRegistryInfos().forEach(this::remove);
    }

    @Override
    public void addReporterRegistration(
            Consumer<RatisMetricRegistry> reporterRegistration, Consumer<RatisMetricRegistry> stopReporter) {
        // Micrometer reports the metrics.
    }

    @Override
    public void enableJmxReporter() {
        // Micrometer reports the metrics.
    }

    @Override
    public void enableConsoleReporter(TimeDuration consoleReportRate) {
        // Micrometer reports the metrics.
    }
}
