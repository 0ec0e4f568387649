/** Converts the state machine's ACLs and policies to the client's types. */
@NullMarked
package io.grove.cli.state;

import org.jspecify.annotations.NullMarked;
