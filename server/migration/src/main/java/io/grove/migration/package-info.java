/** {@code grove move}, {@code move-check}, {@code import} and {@code export}: from ZooKeeper to Grove, and back. */
@NullMarked
package io.grove.migration;

import org.jspecify.annotations.NullMarked;
