package io.grove.cli.znode;

import io.grove.cli.JsonLine;
import io.grove.cli.Listing;
import io.grove.cli.MayBeEmpty;
import io.grove.cli.Output;
import io.grove.client.Children;
import io.grove.client.GroveReader;
import io.grove.client.ListOptions;
import io.grove.client.PageOptions;
import io.grove.client.Stat;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code grove ls}: lists the children of a znode. */
@Command(name = "ls", description = "Lists the children of a znode, sorted.")
public final class LsCommand extends ReaderCommand {
    private static final int PAGE_SIZE = 1_000;

    @Mixin
    private final ReadArguments read = new ReadArguments();

    @Option(
            names = {"-l", "--stat"},
            description = "Also prints their metadata.")
    private boolean isLong;

    @Option(names = "--filter", paramLabel = "WHICH", description = "all (the default), persistent or ephemeral.")
    private ListOptions.Filter filter = ListOptions.Filter.ALL;

    @Option(names = "--reverse", description = "In reverse order.")
    private boolean isReverse;

    @Option(names = "--after", paramLabel = "NAME", description = "Only names that sort after this one.")
    @MayBeEmpty
    private String after = "";

    @Option(names = "--before", paramLabel = "NAME", description = "Only names that sort before this one.")
    @MayBeEmpty
    private String before = "";

    @Override
    protected int run(GroveReader reader) throws Exception {
        ListOptions list = new ListOptions(
                filter,
                isReverse ? ListOptions.Order.DESCENDING : ListOptions.Order.ASCENDING,
                after,
                before,
                isLong ? ListOptions.Detail.STAT : ListOptions.Detail.NAME);
        PageOptions page = new PageOptions(PAGE_SIZE, "", list, read.options());
        while (true) {
            Children children = reader.blocking().childrenPage(read.path(), page);
            print(children);
            if (!children.hasNextPage()) {
                return 0;
            }
            page = page.after(children.nextPageToken());
        }
    }

    private void print(Children children) {
        if (!isLong) {
            children.names().forEach(name -> output().result(fields(name), name, name));
            return;
        }
        Listing listing = output().listing("KIND", "VERSION", "BYTES", "CHILDREN", "OWNER", "NAME");
        children.children().forEach(child -> child.stat().ifPresent(stat -> add(listing, child.name(), stat)));
        listing.end();
    }

    private void add(Listing listing, String name, Stat stat) {
        listing.add(
                Output.stat(fields(name), stat),
                name,
                Output.kind(stat),
                stat.version(),
                stat.dataLength(),
                stat.numChildren(),
                stat.ephemeralOwner() == 0 ? "-" : stat.ephemeralOwner(),
                name);
    }

    private JsonLine fields(String name) {
        return new JsonLine()
                .put("name", name)
                .put("path", read.path().equals("/") ? "/" + name : read.path() + "/" + name);
    }
}
