/** The entry point of the command line, {@link io.grove.cli.GroveCli}, and the options and output of all commands. */
@NullMarked
package io.grove.cli;

import org.jspecify.annotations.NullMarked;
