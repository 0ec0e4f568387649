/** Replays the past for {@code grove history}. */
@NullMarked
package io.grove.deploy.history;

import org.jspecify.annotations.NullMarked;
