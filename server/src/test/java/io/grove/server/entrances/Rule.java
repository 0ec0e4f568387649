package io.grove.server.entrances;

import static io.grove.server.entrances.Cell.eventually;
import static io.grove.server.entrances.Client.OK;
import static org.assertj.core.api.Assertions.assertThat;

import io.grove.server.entrances.Top.Count;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/** The rules that hold at every entrance. Each check also tries a case in which its rule must not act. */
enum Rule {
    CHANGE_IS_AUDITED_ONCE {
        @Override
        void check(Cell cell) {
            String path = cell.path("node");

            assertThat(cell.client.create(path)).isEqualTo(OK);
            assertThat(cell.client.read(path)).isEqualTo(OK);
            assertThat(cell.client.delete(path)).isEqualTo(OK);

            eventually(() -> assertThat(cell.member.auditRecords(cell.user, path))
                    .extracting(record -> record.get("operation").getAsString() + " "
                            + record.get("outcome").getAsString())
                    .containsExactly("delete OK", "create OK"));
        }
    },

    CLOSED_PATH_DENIES_AND_AUDITS_ONCE {
        @Override
        void check(Cell cell) {
            String foreign = "/" + cell.addTenant().name();
            String readable = cell.member.held(foreign + "/readable");
            String held = cell.member.held(foreign + "/held");
            cell.member.change(Member.grant(cell.user, readable, "READ"));

            assertThat(cell.client.read(readable)).isEqualTo(OK);
            assertThat(cell.client.create(readable + "/node")).isEqualTo("NO_AUTH");
            assertThat(cell.client.create(foreign + "/node")).isEqualTo("NO_AUTH");
            assertThat(cell.client.read(held)).isEqualTo("NO_AUTH");
            assertThat(cell.client.watch(held)).isEqualTo("NO_AUTH");

            assertThat(cell.member.exists(readable + "/node")).isFalse();
            eventually(() -> assertThat(cell.audited(held)).containsExactly("NO_AUTH", "NO_AUTH"));
            assertThat(cell.audited(foreign)).hasSize(4).containsOnly("NO_AUTH");
        }
    },

    REPORT_MODE_REPORTS_MISSING_GRANTS {
        @Override
        void check(Cell cell) {
            List<String> paths = Member.REPORTED.stream()
                    .map(top -> top + "/" + cell.user.name())
                    .toList();
            String granted = cell.member.held(paths.get(0) + "-granted");
            cell.member.change(
                    Member.grant(cell.user, granted, "READ", "CREATE", "DELETE"),
                    Member.grant(cell.user, cell.member.held(paths.get(0)), "READ"),
                    Member.grant(cell.user, cell.member.held(paths.get(2)), "CREATE"));

            assertThat(cell.client.create(granted + "/node")).isEqualTo(OK);
            assertThat(cell.client.read(granted)).isEqualTo(OK);
            assertThat(cell.client.create(paths.get(0) + "/node")).isEqualTo(OK);
            assertThat(cell.client.read(cell.member.held(paths.get(1)))).isEqualTo(OK);
            var _ = cell.startWatch(paths.get(2));

            for (String path : paths) {
                eventually(() -> assertThat(cell.audited(path)).as(path).containsOnlyOnce("WOULD_REFUSE"));
            }
            assertThat(cell.audited(granted)).containsExactly(OK);
            assertThat(cell.member
                            .auditRecords(cell.user, paths.get(1))
                            .get(0)
                            .get("operation")
                            .getAsString())
                    .isEqualTo(cell.style.read);
        }
    },

    REQUEST_IS_CHARGED_ONCE {
        @Override
        void check(Cell cell) {
            String held = cell.member.held(cell.path("held"));
            cell.join();
            long before = cell.charged();

            assertThat(cell.client.create(cell.path("node"))).isEqualTo(OK);
            assertThat(cell.client.read(held)).isEqualTo(OK);
            assertThat(cell.client.heartbeat()).isEqualTo(OK);
            var _ = cell.startWatch(held);

            eventually(() -> assertThat(cell.charged() - before).isEqualTo(3));
        }
    },

    RATE_LIMIT_STOPS_ONLY_ITS_TENANT {
        @Override
        void check(Cell cell) {
            String held = cell.member.held(cell.path("held"));
            List<Function<Client, String>> requests = List.of(
                    client -> client.create(cell.path("node")),
                    client -> client.read(held),
                    client -> client.watch(held));
            User neighbour = cell.addTenant();
            cell.exhaustRateLimit();

            for (Function<Client, String> request : requests) {
                long stopped = cell.delayed() + cell.rejected();
                Client client = cell.connect(cell.user);
                CompletableFuture<String> result = cell.start(() -> request.apply(client));

                eventually(() -> assertThat(cell.delayed() + cell.rejected()).isGreaterThan(stopped));
                assertThat(result.getNow("OVERLOADED")).isEqualTo("OVERLOADED");
            }
            assertThat(cell.connect(neighbour).create("/" + neighbour.name() + "/node"))
                    .isEqualTo(OK);
        }
    },

    RATE_LIMIT_SPARES_DELETE_AND_HEARTBEAT {
        @Override
        void check(Cell cell) {
            cell.join();
            cell.exhaustRateLimit();

            assertThat(cell.client.heartbeat()).isEqualTo(OK);
            assertThat(cell.client.delete(cell.path("first"))).isEqualTo(OK);

            assertThat(cell.delayed() + cell.rejected()).isZero();
        }
    },

    RETRY_IS_NO_SECOND_WRITE {
        @Override
        void check(Cell cell) {
            String path = cell.path("first");
            cell.join();
            cell.client.reconnect();
            long before = cell.charged();

            assertThat(cell.client.retry()).isEqualTo(OK);

            // A repeated Lock reads its queue. A repeated write only fetches its result.
            assertThat(cell.charged() - before).isEqualTo(cell.style == Style.LOCKING ? 1 : 0);
            eventually(() -> assertThat(cell.audited(path)).containsExactly(OK));
            eventually(() -> assertThat(cell.member.top(cell.user.name()).count("paths", path))
                    .isEqualTo(new Count(2, 1)));
        }
    },

    TENANT_MEMORY_IS_LIMITED {
        @Override
        void check(Cell cell) {
            cell.limit("'bytes':200");

            assertThat(cell.client.create(cell.path("x".repeat(200)))).isEqualTo(limitError(cell, "QUOTA_EXCEEDED"));
            assertThat(cell.client.create(cell.path("small"))).isEqualTo(OK);
        }
    },

    TENANT_WATCHES_ARE_LIMITED {
        @Override
        void check(Cell cell) {
            cell.limit("'watches':1");
            cell.join();
            var _ = cell.startWatch(cell.member.held(cell.path("held")));

            assertThat(cell.connect(cell.user).watch(cell.path("held"))).isEqualTo(limitError(cell, "OVERLOADED"));
            assertThat(cell.watches()).isEqualTo(1);
        }
    },

    TENANT_SESSIONS_ARE_LIMITED {
        @Override
        void check(Cell cell) {
            cell.limit("'sessions':1");
            cell.join();
            Client second = cell.connect(cell.user);

            CompletableFuture<String> result = cell.start(() -> second.create(cell.path("second")));

            eventually(() -> assertThat(cell.rejected()).isEqualTo(1));
            assertThat(result.getNow("OVERLOADED")).isEqualTo("OVERLOADED");
            assertThat(cell.member.exists(cell.path("second"))).isFalse();
            assertThat(cell.client.create(cell.path("node"))).isEqualTo(OK);
        }
    },

    TOP_COUNTS_ONCE {
        @Override
        void check(Cell cell) {
            String path = cell.path("node");
            String held = cell.member.held(cell.path("held"));
            String tenant = cell.user.name();
            cell.join();
            Top tenantBefore = cell.member.top(tenant);
            Count before = cell.member.top("").all();

            assertThat(cell.client.create(path)).isEqualTo(OK);
            assertThat(cell.client.read(path)).isEqualTo(OK);
            assertThat(cell.client.delete(path)).isEqualTo(OK);
            assertThat(cell.client.heartbeat()).isEqualTo(OK);
            var _ = cell.startWatch(held);

            // A Lock that waits has added its contender, so it is a write.
            Count watch = new Count(1, cell.style == Style.LOCKING ? 1 : 0);
            long writes = 2 + watch.writes();
            assertThat(cell.member.top("").all().minus(before)).isEqualTo(new Count(4, writes));
            eventually(() -> {
                Top top = cell.member.top(tenant);
                assertThat(top.count("paths", path)).isEqualTo(new Count(3, 2));
                assertThat(top.count("paths", held).minus(tenantBefore.count("paths", held)))
                        .isEqualTo(watch);
                assertThat(top.count("operations", cell.style.read)).isEqualTo(new Count(1, 0));
                assertThat(top.count("operations", cell.style.delete)).isEqualTo(new Count(1, 1));

                long session = cell.client.session();
                String client = session == 0 ? "127.0.0.1" : Long.toString(session);
                assertThat(top.count("clients", client)
                                .minus(tenantBefore.count("clients", client))
                                .writes())
                        .isEqualTo(writes);
                assertThat(top.share("clients", client).toString()).contains("127.0.0.1", session == 0 ? "" : tenant);
            });
        }
    },

    METRICS_COUNT_ONCE {
        // A member counts a request after responding, so a request of an earlier cell may be counted late. Several
        // requests tell that apart from counting each one twice.
        private static final int REQUESTS = 3;

        @Override
        void check(Cell cell) {
            String foreign = "/" + cell.addTenant().name();
            String watch = cell.protocol.watchOperation(cell.style);

            assertCounted(cell, cell.style.create, "ok", i -> cell.client.create(cell.path("node" + i)));
            assertCounted(cell, cell.style.read, "ok", i -> cell.client.read(cell.path("node" + i)));
            assertCounted(cell, watch, "no_auth", i -> cell.client.watch(foreign));
        }

        private void assertCounted(Cell cell, String operation, String result, IntFunction<String> request) {
            LongSupplier count = () -> cell.member.metric(
                    "grove_requests_seconds_count", "operation='" + operation + "'", "result='" + result + "'");
            long before = count.getAsLong();

            assertThat(IntStream.range(0, REQUESTS).mapToObj(request)).containsOnly(result.toUpperCase(Locale.ROOT));

            eventually(() ->
                    assertThat(count.getAsLong() - before).as(operation).isBetween((long) REQUESTS, 2L * REQUESTS - 1));
        }
    },

    REQUEST_HAS_ONE_SPAN {
        @Override
        void check(Cell cell) {
            String path = cell.path("node");
            String foreign = "/" + cell.addTenant().name();

            assertThat(cell.client.create(path)).isEqualTo(OK);
            assertThat(cell.client.read(path)).isEqualTo(OK);
            assertThat(cell.client.delete(path)).isEqualTo(OK);
            assertThat(cell.client.watch(foreign)).isEqualTo("NO_AUTH");

            cell.defer(() -> eventually(() -> {
                assertThat(cell.member.spans(path))
                        .as("%s %s", cell.protocol, cell.style)
                        .containsExactlyInAnyOrder(
                                "grove." + cell.style.create + " ok",
                                "grove." + cell.style.read + " ok",
                                "grove." + cell.style.delete + " ok");
                assertThat(cell.member.spans(foreign))
                        .containsExactly("grove." + cell.protocol.watchOperation(cell.style) + " no_auth");
            }));
        }
    },

    LEAVING_RELEASES_WATCH {
        @Override
        void check(Cell cell) {
            cell.join();
            var _ = cell.startWatch(cell.member.held(cell.path("held")));
            String streams = cell.style == Style.ATTACHED ? "grove_session_streams" : "grove_watch_streams";
            eventually(() -> assertThat(cell.member.metric(streams)).as(streams).isEqualTo(1));
            assertThat(cell.watches()).isEqualTo(1);

            cell.client.leave();

            eventually(() -> assertThat(List.of(
                            cell.watches(),
                            cell.member.metric(streams),
                            cell.member.metric("grove_capacity_used", "resource='streams_per_address'"),
                            cell.member.metric("grove_watches_bytes")))
                    .containsOnly(0L));
        }
    },

    LEAVING_ENDS_RATE_LIMIT_WAIT {
        @Override
        void check(Cell cell) {
            Client staying = cell.connect(cell.user, Protocol.STREAM, Style.ATTACHED);
            cell.join();
            cell.exhaustRateLimit();
            // Unary calls wait only behind other requests. This one would also be the first to time out.
            CompletableFuture<String> earlier = cell.start(() -> staying.create(cell.path("stayed")));
            eventually(() -> assertThat(cell.delayed()).isEqualTo(1));
            CompletableFuture<String> _ = cell.start(() -> cell.client.create(cell.path("left")));
            eventually(() -> assertThat(cell.delayed()).isEqualTo(2));
            long charged = cell.charged();

            cell.client.leave();

            eventually(() ->
                    assertThat(cell.member.metric("grove_requests_in_flight")).isLessThan(2));
            cell.limit("");
            assertThat(earlier.join()).isEqualTo(OK);
            assertThat(cell.charged() - charged).isEqualTo(1);
            assertThat(cell.member.exists(cell.path("left"))).isFalse();
        }
    },

    HALF_CLOSED_CLIENT_GETS_RESPONSE {
        @Override
        void check(Cell cell) {
            CompletableFuture<String> result = cell.startWatch(cell.member.held(cell.path("held")));
            assertThat(result).isNotDone();

            cell.client.halfClose();

            eventually(() -> assertThat(result).isCompletedWithValue(OK));
        }
    };

    abstract void check(Cell cell);

    /** ZooKeeper's protocol has no error codes for limits. */
    private static String limitError(Cell cell, String reason) {
        return cell.protocol == Protocol.ZOOKEEPER ? "BADARGUMENTS" : reason;
    }
}
