package io.grove.server.console;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.grove.server.endpoint.AuditedRequests;
import io.grove.server.endpoint.EndpointServices;
import io.grove.server.endpoint.Overloads;
import io.grove.server.endpoint.grpc.mapping.ErrorMapping;
import io.grove.server.http.HttpReply;
import io.grove.server.metrics.ServerMeters;
import io.grove.server.pipeline.checks.Credentials;
import io.grove.server.pipeline.checks.Proof;
import io.grove.server.request.Operation;
import io.grove.server.request.Overload;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.security.PasswordGuard;
import io.grove.server.security.Verdict;
import io.grove.tree.Caller;
import io.grove.tree.Identity;
import io.grove.tree.SessionId;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * {@code api/login} and {@code api/logout}. A user logs in with a token, or with a name and either the user's secret or
 * a {@code digest} password. There is no password database: each password yields a different identity, which ACLs may
 * or may not name. Only the superuser's password can be wrong.
 */
final class LoginPage implements Page {
    private static final Pattern USER = Pattern.compile("[^:\\p{Cntrl}]{1,200}");

    /** The prefix that comes along when people copy a token from a file or a header. */
    private static final Pattern BEFORE_TOKEN = Pattern.compile("^\\uFEFF?\\s*(?:(?i)bearer\\s)?");

    private final Logins logins;
    private final PasswordGuard guard;
    private final Credentials credentials;
    private final Entrance entrance;
    private final Rejections rejections;
    private final MemberCalls calls;
    private final AuditedRequests audit;
    private final ServerMeters meters;

    LoginPage(EndpointServices services, Logins logins, Entrance entrance, Rejections rejections, MemberCalls calls) {
        this.logins = logins;
        this.guard = services.core().passwords();
        this.credentials = services.core().credentials();
        this.entrance = entrance;
        this.rejections = rejections;
        this.calls = calls;
        this.audit = services.audit();
        this.meters = services.meters();
    }

    @Override
    public void respond(Visit visit, Consumer<HttpReply> receiver) {
        JsonElement body = parsed(visit.body());
        String user = text(body, "user");
        String password = text(body, "password");
        String token = text(body, "token");
        if (token != null && user == null && password == null) {
            String bare = BEFORE_TOKEN.matcher(token).replaceFirst("").strip();
            logIn(visit, new PresentedCredential("", Identity.JWT, bare), receiver);
        } else if (token != null
                || user == null
                || password == null
                || !USER.matcher(user).matches()) {
            receiver.accept(rejections.badArguments(
                    visit.request(),
                    "a login must be {\"user\": ..., \"password\": ...} or {\"token\": ...}; the name must"
                            + " have 1 to 200 characters and no colon"));
        } else {
            PresentedCredential presented = new PresentedCredential(user, Identity.DIGEST, user + ":" + password);
            if (Credentials.isPassword(presented.scheme(), presented.bytes())) {
                logInThrottled(visit, presented, receiver);
            } else {
                logIn(visit, presented, receiver);
            }
        }
    }

    /** A credential, with the name that was typed beside it. */
    private record PresentedCredential(String user, String scheme, String credential) {
        byte[] bytes() {
            return credential.getBytes(StandardCharsets.UTF_8);
        }

        String authorization() {
            return scheme.equals(Identity.JWT)
                    ? "Bearer " + credential
                    : "Basic " + Base64.getEncoder().encodeToString(bytes());
        }

        /** Omits the secret. */
        @Override
        public String toString() {
            return "credential of the scheme " + scheme;
        }
    }

    private static JsonElement parsed(String body) {
        try {
            return JsonParser.parseString(body);
        } catch (JsonParseException e) {
            return JsonNull.INSTANCE;
        }
    }

    private static @Nullable String text(JsonElement object, String name) {
        JsonElement value = object.isJsonObject() ? object.getAsJsonObject().get(name) : null;
        return value != null
                        && value.isJsonPrimitive()
                        && value.getAsJsonPrimitive().isString()
                ? value.getAsString()
                : null;
    }

    /** Throttles a password login, because passwords can be guessed. */
    private void logInThrottled(Visit visit, PresentedCredential presented, Consumer<HttpReply> receiver) {
        Verdict verdict = guard.authenticate(
                new PasswordGuard.Origin(calls.caller(visit.connection(), Caller.ANONYMOUS), SessionId.NONE, null),
                presented.scheme(),
                presented.bytes());
        String wrong = "wrong password for " + presented.user();
        Runnable response = switch (verdict.outcome()) {
            // {@code logIn} rejects an invalid credential, with the reason.
            case ACCEPTED, INVALID -> () -> logIn(visit, presented, receiver);
            case TOLERATED -> () -> receiver.accept(rejections.notLoggedIn(visit.request(), wrong));
            case WRONG -> () -> receiver.accept(tooMany(visit, wrong + ", and there were too many failed attempts"));
            case BUSY -> () -> receiver.accept(tooMany(visit, PasswordGuard.BUSY));
        };
        var _ = visit.loop().schedule(response, verdict.waitMs(), TimeUnit.MILLISECONDS);
    }

    private HttpReply tooMany(Visit visit, String message) {
        meters.overloaded(Overload.PASSWORDS.label());
        return rejections.overloaded(visit.request(), 429, 1, message);
    }

    private void logIn(Visit visit, PresentedCredential presented, Consumer<HttpReply> receiver) {
        Caller known = calls.caller(visit.connection(), Caller.ANONYMOUS);
        // Continues on the event loop, because the credential check may complete under the state lock.
        rejections.deliver(
                credentials
                        .examineWithoutRateLimit(known, presented.scheme(), presented.bytes())
                        .thenApplyAsync(proof -> response(visit, presented, proof), visit::later),
                visit,
                receiver);
    }

    private HttpReply response(Visit visit, PresentedCredential presented, Proof proof) {
        Caller caller = calls.caller(visit.connection(), proof.proven());
        Reply.Rejection rejection = proof.rejection();
        String closed = entrance.whyDenied(visit.connection(), proof.proven());
        if (rejection == null && closed != null) {
            rejection = Reply.Rejection.of(RejectionReason.AUTH_FAILED, closed);
        }
        if (rejection != null) {
            audit.rejected(caller, SessionId.NONE, Operation.AUTHENTICATE, rejection);
            Overloads.count(meters, rejection);
            throw ErrorMapping.toException(rejection);
        }
        audit.done(caller, SessionId.NONE, Operation.AUTHENTICATE);
        Login old = visit.login();
        if (old != null) {
            logins.end(old);
        }
        HttpReply response = Responses.nothing();
        String user = proof.proven().identities().stream()
                .filter(identity -> identity.scheme().equals(Identity.JWT))
                .map(Identity::id)
                .findFirst()
                .orElse(presented.user());
        Login login = logins.begin(calls.share(caller), visit.address(), user, presented.authorization(), proof);
        response.headers().put("set-cookie", entrance.cookie(login, visit.isEncrypted()));
        response.headers().put(Entrance.TOKEN, login.token());
        return response;
    }

    /** {@code api/logout}. */
    void logOut(Visit visit, Consumer<HttpReply> receiver) {
        if (visit.login() != null) {
            logins.end(visit.login());
        }
        HttpReply response = Responses.nothing();
        response.headers().put("set-cookie", entrance.cookie(null, visit.isEncrypted()));
        receiver.accept(response);
    }
}
