/** The sessions of clients at one member: opening, closing, eviction and heartbeats. */
@NullMarked
package io.grove.server.pipeline.sessions;

import org.jspecify.annotations.NullMarked;
