/**
 * Everything that touches private parts of Ratis: its fields, and methods that are not public. This package uses no
 * other package of Grove.
 *
 * <p>The classes are the list of these accesses. Each class's Javadoc says which parts of Ratis it uses and why, and
 * the class declares each field and method as a {@link io.grove.ratis.inside.PrivateAccess} constant.
 * {@code PrivateAccessesTest} resolves all these constants, and the CI stage {@code ratis} does so for any version of
 * Ratis. IDs such as RB-25 name the bugs in {@code docs/internals/ratis.md}.
 */
@NullMarked
package io.grove.ratis.inside;

import org.jspecify.annotations.NullMarked;
