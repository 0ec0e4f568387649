/** Name resolution and port allocation that several modules share. This package is not public API. */
@NullMarked
package io.grove.api.internal.net;

import org.jspecify.annotations.NullMarked;
