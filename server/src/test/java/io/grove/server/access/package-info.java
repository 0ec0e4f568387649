/** The access policy at real members, by gRPC, JSON and the client of ZooKeeper. */
package io.grove.server.access;
