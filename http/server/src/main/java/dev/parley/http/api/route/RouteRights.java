package dev.parley.http.api.route;

import dev.parley.http.message.KeyRanges;
import dev.parley.http.message.LockPaths;
import dev.parley.http.message.Params;
import dev.parley.http.message.PathKeys;
import dev.parley.http.message.Request;
import dev.parley.http.message.ResourceNames;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import io.javalin.security.RouteRole;
import java.util.List;
import java.util.Optional;

/**
 * Who may use a route, and which permissions the server checks before it invokes the handler. They depend only on the method, the path and
 * the query. Whatever the body names is checked with the command that it becomes, see {@link dev.parley.store.view.CommandNeeds}.
 */
public record RouteRights(Openness openness, Needs needs) implements RouteRole {
    private static final Needs NOTHING = (request, subject) -> List.of();
    private static final List<String> RANGE_PARAMETERS = List.of("prefix", "start", "end", "path", "key");

    /** For routes that reveal no data, such as probes and static pages. */
    public static final RouteRights PUBLIC = new RouteRights(Openness.PUBLIC, NOTHING);

    /** For routes whose handlers demand the cluster secret. */
    public static final RouteRights NODES = new RouteRights(Openness.NODES, NOTHING);

    /** Any authenticated user passes. The handler, or the command that it submits, checks whatever else is needed. */
    public static final RouteRights ANY_USER = of(NOTHING);

    /** Permission to read the cluster, or to write it if the request changes something. */
    public static final RouteRights CLUSTER = of((request, subject) -> List.of(Need.ofCluster(verb(request))));

    /** Whether a request needs credentials while access control is enforced. */
    public enum Openness {
        /** It needs none, and wrong ones are ignored. */
        PUBLIC,
        /** It needs none of a user, because nodes authenticate with the cluster secret. */
        NODES,
        /** The route carries many kinds of calls, and each call decides for itself. */
        PER_CALL,
        /** It needs those of a user. */
        USERS
    }

    /** Computes the permissions that one request needs. */
    @FunctionalInterface
    public interface Needs {
        /** @param subject the first path parameter, still percent-encoded; empty if the route has none */
        List<Need> of(Request request, String subject);
    }

    /** For authenticated users who have all of these permissions. */
    public static RouteRights of(Needs needs) {
        return new RouteRights(Openness.USERS, needs);
    }

    static RouteRights perCall() {
        return new RouteRights(Openness.PER_CALL, NOTHING);
    }

    /** The same permission for every method. */
    public static RouteRights always(Need need) {
        return of((request, subject) -> List.of(need));
    }

    /** Permission to read or write the object whose name is the first path parameter. */
    public static RouteRights named(AccessKind kind) {
        return of((request, name) -> List.of(Need.of(
                verb(request), kind, kind == AccessKind.LOCK ? LockPaths.nameOf(name) : ResourceNames.ofPath(name))));
    }

    /** Permission to read or write the key that the rest of the path spells. */
    public static RouteRights key(AccessKind kind) {
        return of((request, key) -> List.of(Need.of(verb(request), kind, PathKeys.ofPath(key))));
    }

    /** Permission to read or write the whole range that the query selects. */
    public static RouteRights range(AccessKind kind) {
        return of((request, subject) -> List.of(Need.of(verb(request), kind, selectedRange(request))));
    }

    /** Permission to read or write at least one object of the kind. The handler or the command checks the individual objects. */
    public static RouteRights some(AccessKind kind) {
        return of((request, subject) -> List.of(new Need.Somewhere(verb(request), kind)));
    }

    public static Verb verb(Request request) {
        return request.changes() ? Verb.WRITE : Verb.READ;
    }

    /** As {@link #verb}, for objects that only administrators may change. */
    public static Verb adminVerb(Request request) {
        return request.changes() ? Verb.MANAGE : Verb.READ;
    }

    public static KeyRange selectedRange(Request request) {
        Params params = request.someParams(RANGE_PARAMETERS);
        Optional<Bytes> only =
                params.firstOf(KeyRanges.PARAMETERS).isPresent() ? Optional.empty() : params.bytes("key");
        return params.bytes("path")
                .or(() -> only)
                .filter(path -> path.size() > 0 && path.size() <= Key.SIZE_BYTES_MAX)
                .map((Bytes path) -> KeyRange.single(new Key(path)))
                .orElseGet(() -> KeyRanges.of(params));
    }
}
