package io.grove.migration.stop;

import io.grove.api.internal.text.SavedText;
import java.io.IOException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Fences the servers whose directories are on this machine. */
final class LocalFences implements Fencing.Method {
    private final Map<Long, Fence> fences;
    private final Consumer<String> progress;

    /** {@code fences} has the servers' ids as its keys. */
    LocalFences(Map<Long, Fence> fences, Consumer<String> progress) {
        this.fences = fences;
        this.progress = progress;
    }

    @Override
    public Set<Long> reach() throws IOException {
        Set<Long> numbers = new HashSet<>();
        for (Map.Entry<Long, Fence> server : fences.entrySet()) {
            if (server.getValue().isPlaceable() || server.getValue().isPlaced()) {
                numbers.add(server.getKey());
            }
        }
        return numbers;
    }

    @Override
    public Set<Long> fence() {
        Set<Long> fenced = new HashSet<>();
        fences.forEach((number, fence) -> {
            String server = "server " + number + " in " + fence.paths().snapshots();
            try {
                fence.place();
                fenced.add(number);
                progress.accept("fenced " + server);
            } catch (IOException e) {
                progress.accept("could not fence " + server + ": " + SavedText.fault(e));
            }
        });
        return fenced;
    }
}
