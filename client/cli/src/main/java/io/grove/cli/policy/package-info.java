/** The access policy as text: its words and arguments, its file, and the edits that a file demands. */
@NullMarked
package io.grove.cli.policy;

import org.jspecify.annotations.NullMarked;
