/** Text of clients in a member's outputs. */
@NullMarked
package io.grove.server.text;

import org.jspecify.annotations.NullMarked;
