/** Stops and fences ZooKeeper's servers, at the end of {@code grove move}. */
@NullMarked
package io.grove.migration.stop;

import org.jspecify.annotations.NullMarked;
