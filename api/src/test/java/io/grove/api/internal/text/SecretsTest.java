package io.grove.api.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "ann:grove-secret-0123456789abcdefghij",
                "eyJhbGciOiJub25lIn0.e30.x",
                "-----BEGIN PRIVATE KEY-----",
                "digest:ann:pw",
                "--auth digest:ann:pw",
                "x-ldap:pw",
                "https://ann:pw@host/v1",
                "https://pw@host",
                "m1=ann:p/w@host:1:2:3",
                "https://host/?key=pw",
                "host:1;Password=pw"
            })
    void hidesWhatMayBeASecret(String text) {
        assertThat(Secrets.shown(text)).isEqualTo(Secrets.HIDDEN);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "m1=host:1:2:3,m2=[::1]:4:5:6",
                "https://host:4318/v1/traces",
                "/run/grove-secret-1/key.password",
                "/home/ann@example.org/ca.crt",
                "C:\\Users\\ann@example.org",
                "RULE:[1:$1@$0](.*@EXAMPLE.ORG)s/@.*//",
                "10s"
            })
    void showsOrdinaryValues(String text) {
        assertThat(Secrets.shown(text)).isEqualTo(text);
    }
}
