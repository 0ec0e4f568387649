package io.grove.cli.subtree;

import io.grove.client.BlockingReader;
import io.grove.client.Page;
import io.grove.client.QuotaUsage;
import io.grove.client.QuotasOptions;
import io.grove.client.ReadOptions;
import java.util.ArrayList;
import java.util.List;

/** Finds the quotas of a subtree. */
final class Quotas {
    private Quotas() {}

    /** The paths at and below the top that have a quota. */
    static List<String> pathsBelow(BlockingReader reader, String top) throws InterruptedException {
        List<String> paths = new ArrayList<>();
        QuotasOptions options = new QuotasOptions(top, 0, "", ReadOptions.linearizable());
        Page<QuotaUsage> page;
        do {
            page = reader.quotas(options);
            page.items().forEach(usage -> paths.add(usage.path()));
            options = options.after(page.nextPageToken());
        } while (page.hasNextPage());
        return paths;
    }
}
