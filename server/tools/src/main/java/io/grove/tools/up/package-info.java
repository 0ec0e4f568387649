/** `grove up`. */
@NullMarked
package io.grove.tools.up;

import org.jspecify.annotations.NullMarked;
