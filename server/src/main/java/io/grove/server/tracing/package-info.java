/** Spans of requests, and their export. The only package of the server that uses OpenTelemetry. */
@NullMarked
package io.grove.server.tracing;

import org.jspecify.annotations.NullMarked;
