package io.grove.migration.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.migration.config.Voters;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClientRoutesTest {
    private static final String ELSEWHERE = "server.1=127.0.0.11:1:2;2181 ";

    private static Voters configuration(String lines) throws IOException {
        return Voters.in(lines.replace(' ', '\n').getBytes(StandardCharsets.UTF_8));
    }

    private static ClientRoutes toMember(Integer... ports) {
        return new ClientRoutes(List.of(new ClientRoutes.Member("m1", Set.of("127.0.0.1"), Set.of(ports), "")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            server.1=127.0.0.11:1:2                                                  |
            server.1=127.0.0.1:1:2;2181                                              |
            server.1=localhost:1:2:participant;0.0.0.0:2181                          |
            server.1=127.0.0.11:1:2;127.0.0.1:2181                                   |
            server.1=127.0.0.11:1:2;2181 server.101=127.0.0.1:1:2:observer;2181      |
            server.1=127.0.0.11:1:2;2181 server.2=127.0.0.12:1:2;[::]:2181           | 127.0.0.11:2181,127.0.0.12:2181
            server.1=127.0.0.1:1:2;2182                                              | 127.0.0.1:2182
            server.1=127.0.0.1:1:2;127.0.0.11:2181                                   | 127.0.0.11:2181
            server.1=127.0.0.11:1:2;2181 server.101=127.0.0.1:1:2:observer           | 127.0.0.11:2181
            server.1=127.0.0.11:1:2 server.101=127.0.0.21:1:2:observer;2181          | 127.0.0.21:2181
            """)
    void curatorFindsGroveUnlessAllAdvertisedAddressesLeadElsewhere(String lines, String addresses) throws IOException {
        String problem =
                toMember(2181).curatorProblem(List.of(configuration(lines))).orElse("");

        if (addresses == null) {
            assertThat(problem).isEmpty();
        } else {
            assertThat(problem).contains("lines, " + addresses + ", and no member");
        }
    }

    @Test
    void everyServerMustAdvertiseGrove() throws IOException {
        Voters updated = configuration(ELSEWHERE + "server.101=127.0.0.1:1:2:observer;2181");

        assertThat(toMember(2181).curatorProblem(List.of(updated, configuration(ELSEWHERE))))
                .isPresent();
    }

    @Test
    void onlyTheHostCountsIfAMemberHidesItsPorts() throws IOException {
        assertThat(toMember().curatorProblem(List.of(configuration("server.1=127.0.0.1:1:2;2281"))))
                .isEmpty();
        assertThat(toMember().curatorProblem(List.of(configuration(ELSEWHERE)))).isPresent();
    }
}
