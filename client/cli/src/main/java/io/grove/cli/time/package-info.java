/** Points in time and durations as users type them, and the time zone of the user. */
@NullMarked
package io.grove.cli.time;

import org.jspecify.annotations.NullMarked;
