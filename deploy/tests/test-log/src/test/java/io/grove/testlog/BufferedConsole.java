package io.grove.testlog;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.helpers.CyclicBuffer;

/** A console appender that can buffer the latest events until they are either printed or discarded. */
public final class BufferedConsole extends ConsoleAppender<ILoggingEvent> {
    static final int EVENTS_MAX = 1_000;

    private final CyclicBuffer<ILoggingEvent> events = new CyclicBuffer<>(EVENTS_MAX);
    private boolean buffered;

    /** Logback calls this with the value from its configuration. */
    public synchronized void setBuffered(boolean buffered) {
        this.buffered = buffered;
    }

    @Override
    protected synchronized void append(ILoggingEvent event) {
        if (buffered) {
            event.prepareForDeferredProcessing();
            events.add(event);
        } else {
            super.append(event);
        }
    }

    synchronized void print() {
        events.asList().forEach(super::append);
        discard();
    }

    synchronized void discard() {
        events.clear();
    }
}
