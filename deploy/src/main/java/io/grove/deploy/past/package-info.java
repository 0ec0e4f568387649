/** Replays the past for {@code grove history} and {@code grove backup}. */
@NullMarked
package io.grove.deploy.past;

import org.jspecify.annotations.NullMarked;
