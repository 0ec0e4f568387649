/** Simulates the whole system in one thread: real clients and real members, with a simulated log, network and clock. */
package io.grove.deploy.simulation;
