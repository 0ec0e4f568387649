/** Backups and snapshots as files, without an ensemble. */
@NullMarked
package io.grove.tools.snapshot;

import org.jspecify.annotations.NullMarked;
