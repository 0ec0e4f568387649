/** Connections to members and the choice among them, tokens, and the threads and clock that they run on. */
@NullMarked
package io.grove.client.internal.transport;

import org.jspecify.annotations.NullMarked;
