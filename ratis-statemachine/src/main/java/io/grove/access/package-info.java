/** The access policy, and the one class that answers questions of rights. Pure and immutable. */
@NullMarked
package io.grove.access;

import org.jspecify.annotations.NullMarked;
