/** One call of the application: its conversion to and from the protocol, its future, its watch and its callbacks. */
@NullMarked
package io.grove.client.internal.request;

import org.jspecify.annotations.NullMarked;
