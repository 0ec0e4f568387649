/** Contexts, which are named connections in a file of the user, and the check that a member is reachable. */
@NullMarked
package io.grove.cli.context;

import org.jspecify.annotations.NullMarked;
