package io.grove.server.console;

import io.grove.replication.Member;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.endpoint.EndpointServices;
import io.grove.server.endpoint.grpc.GrpcEndpoint;
import io.grove.server.endpoint.grpc.json.JsonCalls;
import io.grove.server.http.HeadOnly;
import io.grove.server.http.HttpExchange;
import io.grove.server.http.HttpRejection;
import io.grove.server.http.HttpReply;
import io.grove.server.http.HttpRequestHead;
import io.grove.server.http.HttpService;
import io.grove.server.members.MemberAdministration;
import io.grove.server.peer.PeerCalls;
import io.grove.server.pipeline.MemberCore;
import io.grove.server.shares.FairWork;
import io.grove.server.time.Workers;
import io.grpc.Attributes;
import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Routes each request to its page, or to the client services. */
final class ConsoleService implements HttpService, AutoCloseable {
    private static final int THREADS = 2;
    private static final int WAITING_PAGES_MAX = 200;

    private final JsonCalls calls;
    private final Rejections rejections;
    private final Entrance entrance;
    private final CallGate gate;
    private final Workers workers = new Workers("grove-console", THREADS);
    private final SearchPage search;
    private final Route assets;
    private final Map<String, Route> routes = new HashMap<>();

    ConsoleService(EndpointServices services, GrpcEndpoint clients, PeerCalls peers) {
        calls = clients.consoleCalls();
        GroveConfig config = services.config();
        String scheme = config.clientTls() == null ? "http" : "https";
        Logins logins = new Logins(services.ticker());
        MemberCalls members = new MemberCalls(clients, services);
        rejections = new Rejections(calls);
        entrance = new Entrance(services, logins, members, rejections);
        gate = new CallGate(config.get(Settings.CONSOLE_READ_ONLY));
        assets =
                new Route(Route.GET, true, new Assets(workers, rejections, () -> consoles(services.members(), scheme)));
        LoginPage login = new LoginPage(services, logins, entrance, rejections, members);
        LiveCallSlots slots = new LiveCallSlots();
        FairWork pages = new FairWork(workers, THREADS, WAITING_PAGES_MAX, ConsoleService::tooManyPages);
        search = new SearchPage(calls, members, rejections, slots);
        MemberCore core = services.core();
        boolean isAudited = config.get(Settings.AUDIT_ENABLED);
        for (Api api : Api.values()) {
            Route route = switch (api) {
                case SELF -> new Route(Route.GET, true, new SelfPage(services, logins, entrance, rejections, members));
                case LOGIN -> new Route(Route.POST, true, login);
                case LOGOUT -> new Route(Route.POST, true, login::logOut);
                case WATCH -> read(new WatchPage(calls, members, rejections, slots));
                case SEARCH -> read(search);
                case LOAD -> read(new LoadPage(services.meters().history()));
                case LOCKS -> read(new LocksPage(members, core, rejections, pages));
                case SESSIONS -> read(new SessionsPage(services, members, peers, rejections));
                case MEMBERS -> read(new MembersPage(services, members, clients, peers, rejections));
                case AUDIT -> read(new AuditPage(services.members(), members, clients, peers, rejections, isAudited));
                case HISTORY -> read(new HistoryPage(core, members, rejections, pages));
                case TIMELINE -> read(new TimelinePage(services.members(), members, clients, peers, rejections));
                case UNDELETE ->
                    read(new UndeletePage(core, members, rejections, pages, config.get(Settings.REQUEST_BYTES_MAX)));
            };
            routes.put(api.path(), route);
        }
    }

    /** A read-only route, which needs a login if the console requires authentication. */
    private static Route read(Page page) {
        return new Route(Route.GET, false, page);
    }

    private static RuntimeException tooManyPages() {
        return new RejectedExecutionException(WAITING_PAGES_MAX
                + " lock and history requests are queued on this member, and this client has its share of them");
    }

    /**
     * The possible origins of all members' consoles, as content security policy sources. A page tries them when its
     * member is down.
     */
    private static String consoles(MemberAdministration members, String scheme) {
        return members.describe()
                .membership()
                .all()
                .map(Member::clientAddress)
                .map(address -> scheme + "://" + address.substring(0, address.lastIndexOf(':')) + ":*")
                .distinct()
                .collect(Collectors.joining(" "));
    }

    @Override
    public Attributes opened(Attributes connection) {
        return calls.opened(connection);
    }

    @Override
    public void closed(Attributes connection) {
        calls.closed(connection);
    }

    @Override
    public HttpReply malformed(HttpRequestHead request, HttpRejection why) {
        return Responses.withSecurityHeaders(calls.malformed(request, why));
    }

    @Override
    public HttpExchange begin(
            HttpRequestHead request, Attributes connection, EventLoop loop, Consumer<HttpReply> receiver) {
        Consumer<HttpReply> guarded = response -> receiver.accept(Responses.withSecurityHeaders(response));
        Login login = entrance.login(request);
        boolean isCall = request.call().startsWith(CallGate.PREFIX);
        Route route = routes.getOrDefault(request.call(), assets);
        HttpReply rejection = rejection(request, connection, login, isCall ? null : route);
        if (rejection != null) {
            guarded.accept(rejection);
            return HeadOnly.RESPONDED;
        }
        return isCall
                ? calls.begin(gate.asClient(request, login), connection, loop, guarded)
                : new PageExchange(
                        route.page(),
                        new Visit(request, connection, loop, login, new CompletableFuture<>(), ""),
                        rejections,
                        guarded);
    }

    /** Returns the rejection of a request, or null if the request is served. A null route means an API call. */
    private @Nullable HttpReply rejection(
            HttpRequestHead request, Attributes connection, @Nullable Login login, @Nullable Route route) {
        HttpReply rejection = entrance.rejection(request, login);
        if (rejection != null) {
            return rejection;
        }
        String method = route == null ? Route.POST : route.method();
        boolean isGet = method.equals(Route.GET);
        if (isGet ? !request.isGet() : !request.method().equals(method)) {
            return rejections.wrongMethod(request, isGet ? "GET, HEAD" : method);
        }
        boolean isOpen = route != null && route.isOpen();
        if (!isOpen && entrance.whyDenied(connection, Login.proven(login)) != null) {
            return rejections.notLoggedIn(request, "log in first, or present a client certificate");
        }
        return route == null && !gate.allows(request) ? rejections.readOnly(request) : null;
    }

    @Override
    public void close() {
        search.close();
        workers.close();
    }
}
