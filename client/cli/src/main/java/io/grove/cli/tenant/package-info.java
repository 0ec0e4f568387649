/** Moves a tenant from one ensemble to another. */
@NullMarked
package io.grove.cli.tenant;

import org.jspecify.annotations.NullMarked;
