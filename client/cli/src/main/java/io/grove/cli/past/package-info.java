/** Replays the history of an ensemble or a backup, and writes continuous backups. */
@NullMarked
package io.grove.cli.past;

import org.jspecify.annotations.NullMarked;
