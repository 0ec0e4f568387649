package io.grove.migration.check;

import java.util.Set;

/**
 * The settings of ZooKeeper 3.4 to 3.9 that members do not need, whatever their values. Each is listed by its full
 * name, because a pattern would also match settings that have not been examined.
 */
final class UnneededSettings {
    /** ZooKeeper's own files. Members have their own format, and delete old files by themselves. */
    private static final String STORAGE = """
            dataDir dataLogDir datadir.autocreate db.autocreate autopurge.purgeInterval preAllocSize snapSizeLimitInKb
            txnLogSizeLimitInKb snapshotSizeFactor snapshot.compression.method snapshot.trust.empty
            serializeLastProcessedZxid.enabled closeSessionTxn.enabled digest.enabled syncEnabled flushDelay
            maxBatchSize maxWriteQueuePollTime
            """;

    /** ZooKeeper's elections and replication, which Raft replaces. */
    private static final String REPLICATION = """
            initLimit syncLimit electionAlg peerType leaderServes quorumListenOnAllIPs cnxTimeout
            quorumCnxnTimeoutMs quorum.cnxn.threads.size electionPortBindRetry tcpKeepAlive ipReachableTimeout
            commitLogCount forceSnapshotSync fastleader.minNotificationInterval fastleader.maxNotificationInterval
            leaderConnectDelayDuringRetryMs leader.ackLoggingFrequency leader.closeSocketAsync
            leader.maxConcurrentDiffSyncs leader.maxConcurrentSnapSyncs leader.maxConcurrentSnapshots
            leader.maxConcurrentSnapshotTimeout leader.maxTimeToWaitForEpoch leader.nodelay learner.asyncSending
            learner.closeSocketAsync follower.nodelay follower.skipLearnerRequestToNextProcessor
            forward_learner_requests_to_commit_processor_disabled connectToLearnerMasterLimit observerMasterPort
            observerMaster.sizeLimit observer.election.DelayMs observer.reconnectDelayMs observer.syncEnabled
            multiAddress.enabled multiAddress.reachabilityCheckEnabled multiAddress.reachabilityCheckTimeoutMs
            """;

    /** Threads, buffers, caches and throttles. Members have their own overload protection. */
    private static final String TUNING = """
            globalOutstandingLimit clientPortListenBacklog clientTcpKeepAlive maxResponseCacheSize
            maxGetChildrenResponseCacheSize intBufferStartingSizeBytes jute.maxbuffer.extrasize enableEagerACLCheck
            znode.container.maxPerMinute bitHashCacheSize maxInProcessingDeadWatchers watcherCleanIntervalInSeconds
            watcherCleanThreadsNum watcherCleanThreshold commitProcessor.maxCommitBatchSize
            commitProcessor.maxReadBatchSize commitProcessor.numWorkerThreads commitProcessor.shutdownTimeout
            nio.directBufferBytes nio.numSelectorThreads nio.numWorkerThreads nio.sessionlessCnxnTimeout
            nio.shutdownTimeout netty.advancedFlowControl.enabled netty.server.earlyDropSecureConnectionHandshakes
            netty.server.outstandingHandshake.limit largeRequestMaxBytes largeRequestThreshold throttled_op_wait_time
            request_stale_connection_check request_stale_latency_check request_throttle_drop_stale
            request_throttle_max_requests request_throttle_stall_time request_throttler.shutdownTimeout
            connection_throttle_tokens connection_throttle_fill_count connection_throttle_fill_time
            connection_throttle_freeze_time connection_throttle_drop_increase connection_throttle_drop_decrease
            connection_throttle_decrease_ratio connection_throttle_weight_enabled
            connection_throttle_global_session_weight connection_throttle_local_session_weight
            connection_throttle_renew_session_weight admin.idleTimeout admin.httpVersion admin.rateLimiterIntervalInMS
            metricsProvider.exportJvmInfo metricsProvider.numWorkerThreads metricsProvider.maxQueueSize
            metricsProvider.workerShutdownTimeoutMs
            """;

    /** What ZooKeeper writes to its own log, and where. */
    private static final String LOGGING = """
            root.logger console.threshold log.dir log.file log.threshold log.maxfilesize log.maxbackupindex tracelog.dir
            tracelog.file traceFile auditlog.file auditlog.threshold jmx.log4j.disable jmx.log4j.mbean
            fsync.warningthresholdms jvm.pause.monitor jvm.pause.sleep.time.ms jvm.pause.info-threshold.ms
            jvm.pause.warn-threshold.ms messageTracker.BufferSize messageTracker.Enabled pathStats.enabled
            pathStats.delay pathStats.initialDelay pathStats.maxDepth pathStats.sampleRate pathStats.slotCapacity
            pathStats.slotDuration pathStats.topPathMax
            """;

    /** Switches for what members always do. */
    private static final String ALWAYS_ON = """
            reconfigEnabled extendedTypesEnabled client.certReload sslQuorumReloadCertFiles
            """;

    /**
     * Details of TLS and SASL. {@link SecurityTranslation} consumes or reports what they belong to, so they remain only
     * if they have no effect, or if mTLS between members replaces them.
     */
    private static final String SECURITY_DETAILS = """
            ssl.keyStore.location ssl.keyStore.type ssl.keyStore.password ssl.keyStore.passwordPath
            ssl.trustStore.location ssl.trustStore.type ssl.trustStore.password ssl.trustStore.passwordPath
            ssl.quorum.keyStore.location ssl.quorum.keyStore.type ssl.quorum.keyStore.password
            ssl.quorum.keyStore.passwordPath ssl.quorum.trustStore.location ssl.quorum.trustStore.type
            ssl.quorum.trustStore.password ssl.quorum.trustStore.passwordPath ssl.clientAuth ssl.hostnameVerification
            ssl.allowReverseDnsLookup ssl.handshakeDetectionTimeoutMillis ssl.sslProvider ssl.quorum.clientAuth
            ssl.quorum.hostnameVerification ssl.quorum.clientHostnameVerification ssl.quorum.allowReverseDnsLookup
            ssl.quorum.handshakeDetectionTimeoutMillis ssl.quorum.sslProvider quorum.auth.learnerRequireSasl
            quorum.auth.serverRequireSasl quorum.auth.learner.saslLoginContext quorum.auth.server.saslLoginContext
            quorum.auth.kerberos.servicePrincipal kerberos.canonicalizeHostNames kerberos.minReLoginTimeMs kinit
            """;

    /**
     * Settings of clients, which share JVMFLAGS with the server, and some that many guides list but ZooKeeper ignores.
     */
    private static final String IGNORED_BY_SERVERS = """
            client.secure clientCnxnSocket disableAutoWatchReset request.timeout sasl.client sasl.clientconfig
            sasl.client.username sasl.client.canonicalize.hostname server.principal server.realm jaasLoginRenew
            requireClientAuthScheme quorum.auth.learner.loginContext quorum.auth.server.loginContext
            """;

    private static final Set<String> NAMES =
            Set.of((STORAGE + REPLICATION + TUNING + LOGGING + ALWAYS_ON + SECURITY_DETAILS + IGNORED_BY_SERVERS)
                    .split("\\s+"));

    private UnneededSettings() {}

    static boolean contains(String name) {
        return NAMES.contains(name);
    }
}
