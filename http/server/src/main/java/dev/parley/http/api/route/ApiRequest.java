package dev.parley.http.api.route;

import dev.parley.http.api.caller.Caller;
import dev.parley.http.audit.Trail;
import dev.parley.http.message.HeapShare;
import dev.parley.http.message.Request;
import dev.parley.http.message.RequestLimits;
import dev.parley.store.data.Bytes;
import dev.parley.store.replica.Replica;
import io.javalin.http.Context;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** A request together with its caller. The server authenticates the caller before it invokes a handler. */
public final class ApiRequest extends Request {
    /** The attribute under which Javalin's context holds the request. */
    public static final String ATTRIBUTE = ApiRequest.class.getName();

    private record Identity(Caller caller, Replica replica) {}

    private @Nullable Identity identity;

    /** @param nanos a monotonic clock */
    public ApiRequest(
            Head head, String id, Client client, RequestLimits limits, HeapShare.Part heap, LongSupplier nanos) {
        super(head, id, client, limits, heap, nanos);
    }

    /** The request that a Javalin handler is serving. Handlers read parameters and bodies through it, because it enforces the API's limits. */
    public static ApiRequest of(Context ctx) {
        return Objects.requireNonNull(ctx.attribute(ATTRIBUTE));
    }

    /** Called once by the server. @param replica acts on behalf of {@code caller} */
    public void authenticated(Caller caller, Replica replica) {
        if (identity != null) {
            throw new IllegalStateException("the caller of a request cannot change");
        }
        identity = new Identity(caller, replica);
    }

    public Caller caller() {
        return identity().caller();
    }

    /** The caller's name; empty for an anonymous caller, and before the authentication. */
    public String user() {
        return identity == null ? "" : identity.caller().user();
    }

    /** What the audit log will record of this request. */
    public Trail trail() {
        return caller().trail();
    }

    /** The replica as the caller may use it: commands carry the caller's name and are checked against the caller's permissions. */
    public Replica replica() {
        return identity().replica();
    }

    @Override
    public Bytes body(int most) {
        return whileAuthenticated(super.body(most));
    }

    @Override
    public Bytes archive(int bytesMax) {
        return whileAuthenticated(super.archive(bytesMax));
    }

    private Bytes whileAuthenticated(Bytes body) {
        if (identity != null) {
            identity.caller().requireCredentialAfterBody();
        }
        return body;
    }

    private Identity identity() {
        if (identity == null) {
            throw new IllegalStateException("the request has not been authenticated");
        }
        return identity;
    }
}
