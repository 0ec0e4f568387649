package io.grove.server.endpoint.zookeeper;

import io.grove.server.request.Reply.Rejection;
import org.jspecify.annotations.Nullable;

/**
 * A frame that a client has sent.
 *
 * @param bytes its content; only the request header if the frame is too large
 * @param tooLarge the rejection of a frame that is too large; otherwise null
 */
record Frame(byte[] bytes, @Nullable Rejection tooLarge) {}
