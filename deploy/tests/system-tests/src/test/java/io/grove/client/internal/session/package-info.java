/**
 * Runs real clients in the simulation of the server's tests. Only this module depends on both client and server, and
 * this package's {@code ClientRuntime} supplies a client's time, threads and network.
 */
package io.grove.client.internal.session;
