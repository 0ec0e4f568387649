/** Writes whose outcome can be checked. */
@NullMarked
package io.grove.tools.load;

import org.jspecify.annotations.NullMarked;
