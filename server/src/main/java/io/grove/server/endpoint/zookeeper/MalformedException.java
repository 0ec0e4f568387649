package io.grove.server.endpoint.zookeeper;

import java.io.IOException;

/**
 * What came is not ZooKeeper's protocol. If the length of a frame is wrong, the connection is closed, because nothing
 * after it can be read.
 */
final class MalformedException extends IOException {
    MalformedException(String message) {
        super(message);
    }

    /** Bad input is no event worth a stack trace. */
    @Override
    public synchronized Throwable fillInStackTrace() {
        return this;
    }
}
