package io.grove.client;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A child in a list of children.
 *
 * @param name its name, not its path
 * @param stat its metadata, if requested
 * @param data its data, if requested; null and empty are different
 */
public record Child(String name, Optional<Stat> stat, byte @Nullable [] data) {}
