/**
 * The cost of the core without a network, a log or a disk: JMH benchmarks of the code that every operation uses. Run by
 * {@code deploy/bench/core}; docs/reference/measurements.md has their figures.
 */
@NullMarked
package io.grove.bench;

import org.jspecify.annotations.NullMarked;
