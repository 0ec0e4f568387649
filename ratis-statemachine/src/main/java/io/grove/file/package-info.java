/** Files and folders that only their owner can read. */
@NullMarked
package io.grove.file;

import org.jspecify.annotations.NullMarked;
