/** The table of all commands, and interactive use: the shell, tab completion, the editor, and contexts. */
@NullMarked
package io.grove.cli.shell;

import org.jspecify.annotations.NullMarked;
