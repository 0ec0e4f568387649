/** The commands for locks and leader elections. */
@NullMarked
package io.grove.cli.lock;

import org.jspecify.annotations.NullMarked;
