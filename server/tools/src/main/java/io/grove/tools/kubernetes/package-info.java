/** The command with which a pod of the Helm chart gets its certificate. */
@NullMarked
package io.grove.tools.kubernetes;

import org.jspecify.annotations.NullMarked;
