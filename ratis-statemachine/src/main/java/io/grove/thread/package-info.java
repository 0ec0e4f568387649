/** A member's background threads. */
@NullMarked
package io.grove.thread;

import org.jspecify.annotations.NullMarked;
