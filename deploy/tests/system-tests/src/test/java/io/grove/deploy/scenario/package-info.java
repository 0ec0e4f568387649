/** The scenarios of {@code client/scenarios}, played by the Java client. */
@NullMarked
package io.grove.deploy.scenario;

import org.jspecify.annotations.NullMarked;
