/** Connects the log, the streams and the unary calls of one member. */
@NullMarked
package io.grove.server.pipeline;

import org.jspecify.annotations.NullMarked;
