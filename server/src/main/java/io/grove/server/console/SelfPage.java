package io.grove.server.console;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.grove.access.Duty;
import io.grove.machine.MachineState;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.endpoint.EndpointServices;
import io.grove.server.http.HttpReply;
import io.grove.server.pipeline.MemberCore;
import io.grove.server.pipeline.checks.Proof;
import io.grove.server.read.Viewer;
import io.grove.server.read.Visibility;
import io.grove.tree.Caller;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** {@code api/self}: which member this is, who the user is, and what the console allows. */
final class SelfPage implements Page {
    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;

    private final GroveConfig config;
    private final MemberCore core;
    private final Logins logins;
    private final Entrance entrance;
    private final Rejections rejections;
    private final MemberCalls calls;

    SelfPage(EndpointServices services, Logins logins, Entrance entrance, Rejections rejections, MemberCalls calls) {
        this.config = services.config();
        this.core = services.core();
        this.logins = logins;
        this.entrance = entrance;
        this.rejections = rejections;
        this.calls = calls;
    }

    @Override
    public void respond(Visit visit, Consumer<HttpReply> receiver) {
        rejections.deliver(ask(visit), visit, receiver);
    }

    private CompletableFuture<HttpReply> ask(Visit visit) {
        return calls.call(visit, "grove.v1.SessionService/WhoAmI", new JsonObject())
                .thenCompose(who -> response(visit, who));
    }

    /** Reads the member's local state, because the console must also work without a leader. */
    private static JsonObject root() {
        JsonObject read = new JsonObject();
        read.addProperty("consistency", "CONSISTENCY_STALE");
        JsonObject request = new JsonObject();
        request.addProperty("path", "/");
        request.add("read", read);
        return request;
    }

    private CompletableFuture<HttpReply> response(Visit visit, HttpReply who) {
        Login login = visit.login();
        if (login != null && who.status() == UNAUTHORIZED) {
            // The credential is no longer valid, for example because its issuer has withdrawn the key.
            logins.end(login);
            return ask(new Visit(visit.request(), visit.connection(), visit.loop(), null, visit.departure(), ""));
        }
        if (who.status() != 200) {
            return CompletableFuture.completedFuture(who);
        }
        boolean isClosed = entrance.whyDenied(visit.connection(), Login.proven(login)) != null;
        return isClosed || login != null
                ? CompletableFuture.completedFuture(describe(visit, who, isClosed))
                : calls.call(visit, "grove.v1.TreeService/Exists", root())
                        .thenApply(root -> describe(visit, who, root.status() == FORBIDDEN));
    }

    private HttpReply describe(Visit visit, HttpReply who, boolean isLoginNeeded) {
        Login login = visit.login();
        boolean isReadOnly = config.get(Settings.CONSOLE_READ_ONLY);

        JsonObject self = new JsonObject();
        self.addProperty("ensemble", config.ensemble().cluster());
        self.addProperty("member", config.ensemble().self().value());
        self.addProperty("user", login == null ? "" : login.user());
        self.add("identities", identities(who));
        self.addProperty("readOnly", isReadOnly);
        self.addProperty("loginNeeded", isLoginNeeded);
        self.addProperty("token", logins.token(login));
        self.addProperty("editable", !isReadOnly && !isLoginNeeded);
        self.add("duties", isLoginNeeded ? new JsonArray() : duties(calls.viewer(visit)));
        self.addProperty("administratorsNamed", core.state().hasAdministrators());
        JsonArray owned = new JsonArray();
        JsonArray readable = new JsonArray();
        if (!isLoginNeeded) {
            Caller caller = calls.viewer(visit).caller();
            Visibility.owned(core.state(), caller)
                    .tenants()
                    .forEach(tenant -> owned.add(tenant.root().value()));
            ReadableRoots.of(core.state(), caller).forEach(root -> readable.add(root.value()));
        }
        self.add("ownedRoots", owned);
        self.add("readableRoots", readable);
        if (login != null && login.proof().expiresAtMs() != Proof.NEVER) {
            self.addProperty("expiresMs", Long.toString(login.proof().expiresAtMs()));
        }
        return Responses.json(self);
    }

    private JsonArray duties(Viewer viewer) {
        MachineState state = core.state();
        JsonArray duties = new JsonArray();
        for (Duty duty : Duty.values()) {
            if (viewer.has(duty, state)) {
                duties.add(duty.name().toLowerCase(Locale.ROOT));
            }
        }
        return duties;
    }

    private static JsonArray identities(HttpReply whoAmI) {
        JsonArray identities = MemberCalls.content(whoAmI).getAsJsonArray("identities");
        return identities == null ? new JsonArray() : identities;
    }
}
