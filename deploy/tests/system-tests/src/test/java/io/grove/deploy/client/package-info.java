/** Tests the client library against real in-process members. */
@NullMarked
package io.grove.deploy.client;

import org.jspecify.annotations.NullMarked;
