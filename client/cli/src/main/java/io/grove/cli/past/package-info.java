/** The past of the tree, as commands see it. A program that contains the state machine replays it for them. */
@NullMarked
package io.grove.cli.past;

import org.jspecify.annotations.NullMarked;
