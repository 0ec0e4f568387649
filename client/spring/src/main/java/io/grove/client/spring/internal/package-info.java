/** Reads class files to find the calls that bypass a bean's proxy. Not part of the starter's API. */
@NullMarked
package io.grove.client.spring.internal;

import org.jspecify.annotations.NullMarked;
