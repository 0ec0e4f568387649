/** The commands that inspect and operate an ensemble: its status, members, sessions, load and audit records. */
@NullMarked
package io.grove.cli.admin;

import org.jspecify.annotations.NullMarked;
