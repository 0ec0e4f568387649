/** The requests that arrive outside of session streams. */
@NullMarked
package io.grove.server.pipeline.unary;

import org.jspecify.annotations.NullMarked;
