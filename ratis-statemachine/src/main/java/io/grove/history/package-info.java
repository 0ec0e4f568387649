/**
 * The past of the state. The machine is pure, so a snapshot and the log entries after it give every later state.
 * Members only keep and send these; a command replays them, so that no member needs memory for a second tree.
 * Only for the owner of a tenant, who must not get the bytes of others, a member replays them itself.
 */
@NullMarked
package io.grove.history;

import org.jspecify.annotations.NullMarked;
