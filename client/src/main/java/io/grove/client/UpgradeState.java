package io.grove.client;

import java.util.Map;

/**
 * The state of a rolling upgrade.
 *
 * @param featureLevel the feature level of the ensemble: what its log and snapshots may contain
 * @param isFinished whether all members have reported the same level, and the ensemble has it
 * @param knownLevels the highest level that the program of each member knows; 0 if it did not report one
 */
public record UpgradeState(int featureLevel, boolean isFinished, Map<String, Integer> knownLevels) {
    /** Copies the map. */
    public UpgradeState {
        knownLevels = Map.copyOf(knownLevels);
    }
}
