package io.grove.server.digest;

import io.grove.server.shares.FailoverReserve.Load;
import java.util.Map;

/**
 * What a member reports about itself, together with its digests.
 *
 * @param knownFeatureLevel the highest feature level that it supports
 * @param stateBytesMax its state size limit, 0 if it reports none
 * @param requestBytesMax the largest request that fits into its log, 0 if it reports none
 * @param zone its zone, empty if it reports none
 * @param isReady whether it reports that it is ready for clients
 * @param loads its load by resource, empty if it reports none
 */
public record MemberFacts(
        int knownFeatureLevel,
        long stateBytesMax,
        int requestBytesMax,
        String zone,
        boolean isReady,
        Map<String, Load> loads) {}
