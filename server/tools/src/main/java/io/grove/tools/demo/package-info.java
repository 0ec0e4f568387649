/** `grove demo`. */
@NullMarked
package io.grove.tools.demo;

import org.jspecify.annotations.NullMarked;
