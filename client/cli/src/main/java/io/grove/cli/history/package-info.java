/** The commands for the history of the tree and for backups. */
@NullMarked
package io.grove.cli.history;

import org.jspecify.annotations.NullMarked;
