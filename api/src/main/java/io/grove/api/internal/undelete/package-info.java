/** The rules that the command {@code undelete} and the console share. This package is no API. */
@NullMarked
package io.grove.api.internal.undelete;

import org.jspecify.annotations.NullMarked;
