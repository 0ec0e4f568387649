/** Stops ZooKeeper's servers with the operator's command, at the end of {@code grove move}. */
@NullMarked
package io.grove.migration.stop;

import org.jspecify.annotations.NullMarked;
