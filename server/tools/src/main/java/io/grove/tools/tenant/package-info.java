/** Moves a tenant to another ensemble. */
@NullMarked
package io.grove.tools.tenant;

import org.jspecify.annotations.NullMarked;
