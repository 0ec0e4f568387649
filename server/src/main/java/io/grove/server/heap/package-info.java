/** The size of a member's heap: all of it under load, little when the member is idle. */
@NullMarked
package io.grove.server.heap;

import org.jspecify.annotations.NullMarked;
