/** Session streams and watch streams: their requests, order and backpressure. */
@NullMarked
package io.grove.server.pipeline.stream;

import org.jspecify.annotations.NullMarked;
