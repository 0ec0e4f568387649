/**
 * Unary calls over HTTP/1.1 and HTTP/2, with JSON or binary, as the Connect protocol defines them. Only the transport
 * is here: the calls go through the interceptors and services of the gRPC server. The console and the admin port use
 * the same layer of HTTP/1.1 and the same guard against foreign web pages.
 */
@NullMarked
package io.grove.server.endpoint.grpc.json;

import org.jspecify.annotations.NullMarked;
