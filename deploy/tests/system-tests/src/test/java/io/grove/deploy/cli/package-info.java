/** Tests the client library and the commands against real in-process members. */
@NullMarked
package io.grove.deploy.cli;

import org.jspecify.annotations.NullMarked;
