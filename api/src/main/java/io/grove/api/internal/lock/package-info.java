/** The znodes of locks and elections, and which contenders hold them. This package is no API. */
@NullMarked
package io.grove.api.internal.lock;

import org.jspecify.annotations.NullMarked;
