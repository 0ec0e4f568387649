package io.grove.server.write;

import java.util.OptionalLong;

/**
 * The answer to a {@link ReadQuestion}.
 *
 * @param round that of the question
 * @param zxid includes every write that was committed before the question was asked. Empty if the member declines, so
 *     that the reads need a barrier
 */
public record ReadAnswer(long round, OptionalLong zxid) {}
