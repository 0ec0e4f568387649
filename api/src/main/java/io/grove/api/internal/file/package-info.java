/** Files that appear only when they are complete. This package is not public API. */
@NullMarked
package io.grove.api.internal.file;

import org.jspecify.annotations.NullMarked;
