/** Moves a tenant to another ensemble. */
@NullMarked
package io.grove.deploy.tenant;

import org.jspecify.annotations.NullMarked;
