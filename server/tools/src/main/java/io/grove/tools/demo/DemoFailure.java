package io.grove.tools.demo;

/** A claim of the demo does not hold; the message says which and how. */
final class DemoFailure extends Exception {
    DemoFailure(String message) {
        super(message);
    }
}
