/** A session on one stream at a time: its lifecycle, lease and heartbeats, and the order of its requests. */
@NullMarked
package io.grove.client.internal.session;

import org.jspecify.annotations.NullMarked;
