package io.grove.server.token;

/**
 * An issuer that this member trusts.
 *
 * @param name its name in identities
 * @param audience what its tokens must name in {@code aud}
 * @param subjectClaim the claim that names the caller
 * @param groupsClaim the claim that lists the caller's groups; empty for none
 * @param source where its keys are published
 */
record Issuer(String name, String audience, String subjectClaim, String groupsClaim, KeySource source) {
    /** The name of the cluster's own issuer. */
    static final String KUBERNETES = "k8s";
}
