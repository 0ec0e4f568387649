/** Implements the replication ports with Apache Ratis. Only this package and those below it may use Ratis. */
@NullMarked
package io.grove.ratis;

import org.jspecify.annotations.NullMarked;
