/**
 * Tests of the {@code grove bench} workloads. They are here because only this module depends on both client and server.
 */
package io.grove.cli.bench;
