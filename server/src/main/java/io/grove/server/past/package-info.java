/** Past states, and who may read them now. */
@NullMarked
package io.grove.server.past;

import org.jspecify.annotations.NullMarked;
