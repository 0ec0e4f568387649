package io.grove.server.config;

import java.nio.file.Path;
import java.util.Optional;

/** The keys of tokens, and what they mean together. */
public final class TokenSettings {
    static final SettingRows ROWS = new SettingRows();

    public static final Setting<Optional<Path>> ISSUERS_FILE = ROWS.add(ValueForms.file(
            "jwt.issuers.file",
            "File with the [issuers of tokens](../operate/tokens.md#the-file-of-issuers) that this member accepts."
                    + " It is read at the start."));
    public static final Setting<Long> KEYS_REFRESH_INTERVAL = ROWS.add(ValueForms.duration(
            "jwt.keys.refresh.interval",
            "5m",
            1_000,
            86_400_000,
            "How often the member fetches the keys of each issuer. A key that the issuer has withdrawn is accepted"
                    + " until then."));
    public static final Setting<Boolean> KUBERNETES = ROWS.add(ValueForms.yesOrNo(
            "jwt.kubernetes",
            "false",
            "Whether this member accepts the tokens of the [service accounts](../operate/tokens.md#kubernetes) of its"
                    + " cluster, as the issuer `k8s`."));
    public static final Setting<String> KUBERNETES_AUDIENCE = ROWS.add(ValueForms.matching(
            "jwt.kubernetes.audience",
            "grove",
            "\\S+",
            "text without spaces",
            "The audience that these tokens must name."));
    public static final Setting<String> KUBERNETES_API = ROWS.add(ValueForms.matching(
            "jwt.kubernetes.api",
            "",
            "|[A-Za-z0-9.:\\[\\]-]+:\\d{1,5}",
            "host:port, or nothing",
            "The API of Kubernetes that has their keys. It is called with `kubernetes.account.folder`. Nothing:"
                    + " `kubernetes.api`."));

    private TokenSettings() {}

    /** The API of Kubernetes that has the keys of service accounts; empty if none is given. */
    public static String kubernetesApi(GroveConfig config) {
        String own = config.get(KUBERNETES_API);
        return own.isEmpty() ? config.get(Settings.KUBERNETES_API) : own;
    }

    static void check(GroveConfig config, Values values) {
        if (config.get(KUBERNETES) && kubernetesApi(config).isEmpty()) {
            values.refuse(KUBERNETES, "false, unless jwt.kubernetes.api or kubernetes.api is given");
        }
    }
}
