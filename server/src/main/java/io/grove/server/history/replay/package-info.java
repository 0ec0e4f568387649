/** Replays the history for the owner of a tenant, and sends only that tenant's subtrees. */
@NullMarked
package io.grove.server.history.replay;

import org.jspecify.annotations.NullMarked;
