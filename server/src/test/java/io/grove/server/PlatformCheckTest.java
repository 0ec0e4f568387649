package io.grove.server;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.config.TestConfig;
import org.junit.jupiter.api.Test;

class PlatformCheckTest {
    private static final PlatformCheck WINDOWS = new PlatformCheck(false);
    private static final PlatformCheck LINUX = new PlatformCheck(true);

    private final GroveConfig defaults = new TestConfig().build();

    @Test
    void onWindowsOnlyADevelopmentMemberStarts() {
        GroveConfig development =
                new TestConfig().with(Settings.DEVELOPMENT, true).build();

        assertThatThrownBy(() -> WINDOWS.require(defaults))
                .isInstanceOf(ServerStartException.class)
                .hasMessageContaining("development=true");
        assertThatNoException().isThrownBy(() -> WINDOWS.require(development));
    }

    @Test
    void otherSystemsNeedNoSetting() {
        assertThatNoException().isThrownBy(() -> LINUX.require(defaults));
    }
}
