/** The cases of the bad-day comparisons, the clients that go through them, and the verdict on each case. */
@NullMarked
package io.grove.comparison.badday;

import org.jspecify.annotations.NullMarked;
