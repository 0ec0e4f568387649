package io.grove.client;

import org.jspecify.annotations.Nullable;

/**
 * A znode from a scan.
 *
 * @param path its path
 * @param stat its metadata
 * @param data its data, if requested; null and empty are different
 */
public record ScannedZnode(String path, Stat stat, byte @Nullable [] data) {}
