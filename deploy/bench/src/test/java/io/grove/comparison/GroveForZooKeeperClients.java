package io.grove.comparison;

import io.grove.ensemble.Launcher;
import java.nio.file.Path;

/** Grove, loaded by ZooKeeper's own client through its endpoint for ZooKeeper. */
final class GroveForZooKeeperClients extends GroveSystem {
    GroveForZooKeeperClients(Path folder, Launcher launcher, JvmTerms terms) throws Exception {
        super(folder, launcher, terms);
    }

    @Override
    public String name() {
        return NAME + " with ZooKeeper's client";
    }

    @Override
    public String address(String member) {
        return "127.0.0.1:" + ensemble.layout().member(member).zookeeper();
    }

    @Override
    public ClientLibrary library() {
        return ClientLibrary.ZOOKEEPER;
    }
}
