package dev.parley.http.api.access;

import dev.parley.http.api.resource.Route;
import dev.parley.http.message.KeyRanges;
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
import java.util.List;
import java.util.Optional;

/**
 * The rights that a request takes before anything is done, by its path and its parameters. What stands in a body is judged with the command
 * that it becomes, see {@link dev.parley.store.view.CommandNeeds}.
 */
final class RouteNeeds {
    private static final List<String> RANGE = List.of("prefix", "start", "end", "path", "key");

    private RouteNeeds() {}

    static List<Need> of(Request request, Route route, String rest) {
        Verb verb = request.changes() ? Verb.WRITE : Verb.READ;
        return switch (route.template()) {
            case "/v1/kv/<key>", "/v1/history/<key>" -> List.of(Need.of(verb, AccessKind.KEY, PathKeys.ofPath(rest)));
            case "/v1/quotas" -> List.of(new Need.Somewhere(verb, AccessKind.KEY));
            case "/v1/quotas/<prefix>" ->
                List.of(Need.of(
                        verb == Verb.READ ? verb : Verb.MANAGE,
                        AccessKind.KEY,
                        KeyRange.prefix(PathKeys.prefixOfPath(rest))));
            case "/v1/kv", "/v1/export", "/v1/watch" -> List.of(Need.of(verb, AccessKind.KEY, range(request)));
            case "/v1/bulk", "/v1/restore", "/v1/leases" -> List.of(new Need.Somewhere(verb, AccessKind.KEY));
            // The owner of a lease needs no right to it, and may have got it with a lock, without any to keys.
            case "/v1/leases/<id>", "/v1/leases/<id>:keepalive" -> List.of();
            // What these take depends on what they are about.
            case "/v1/txn", "/v1/proof", "/v1/proof/consistency", "/v1/watch/ws" -> List.of();
            case "/v1/config", "/v1/config-diff", "/v1/config-history", "/v1/config-watch" ->
                List.of(Need.of(verb, AccessKind.CONFIG, range(request)));
            case "/v1/config/<path>" -> List.of(Need.of(verb, AccessKind.CONFIG, PathKeys.ofPath(rest)));
            case "/v1/config-acks", "/v1/config-proposals/<id>", "/v1/config-schemas" ->
                List.of(new Need.Somewhere(Verb.READ, AccessKind.CONFIG));
            // The permissions for layers depend on which of them have entries, so the handlers check them.
            case "/v1/config-apps",
                    "/v1/config-apps/<application>",
                    "/spring/<application>/<profiles>",
                    "/spring/<application>/<profiles>/<label>" ->
                List.of(new Need.Somewhere(Verb.READ, AccessKind.CONFIG));
            // A dry run writes nothing. The paths in the body are checked when it is read.
            case "/v1/config-releases", "/v1/config-rollouts" -> {
                boolean dryRun = request.changes()
                        && request.someParams(List.of("dry_run")).flag("dry_run");
                yield List.of(new Need.Somewhere(dryRun ? Verb.READ : verb, AccessKind.CONFIG));
            }
            case "/v1/config-seals",
                    "/v1/config-rollbacks",
                    "/v1/config-rollouts/<id>",
                    "/v1/config-rollouts/<id>:pause",
                    "/v1/config-rollouts/<id>:continue",
                    "/v1/config-rollouts/<id>:finish",
                    "/v1/config-rollouts/<id>:abort" -> List.of(new Need.Somewhere(verb, AccessKind.CONFIG));
            case "/v1/config-schemas/<prefix>" ->
                List.of(Need.of(
                        verb == Verb.READ ? verb : Verb.MANAGE,
                        AccessKind.CONFIG,
                        KeyRange.prefix(PathKeys.ofPath(rest).bytes())));
            case "/v1/backup", "/v1/backup/log" -> List.of(Need.ofCluster(Verb.MANAGE));
            // Who made a hook may see and delete it, so what that takes is asked for with the hook at hand.
            case "/v1/hooks/<id>" ->
                request.method().equals("PUT")
                        ? hook(Verb.MANAGE, KeyRange.single(Key.of(ResourceNames.ofPath(rest))))
                        : List.of();
            case "/v1/hooks" -> hook(Verb.READ, KeyRange.ALL);
            case "/v1/processes:batch", "/v1/singletons" -> List.of(new Need.Somewhere(verb, AccessKind.PROCESS));
            case "/v1/processes", "/v1/ledgers", "/v1/chat/rooms", "/v1/locks", "/v1/semaphores", "/v1/elections" ->
                List.of(new Need.Somewhere(verb, kindOf(route.template())));
            case "/v1/status",
                    "/v1/openapi.json",
                    "/v1/events",
                    "/v1/leader",
                    "/v1/leader:resign",
                    "/v1/members",
                    "/v1/members/self:drain",
                    "/v1/members/<id>",
                    "/v1/members/<id>:drain",
                    "/v1/members/<id>:promote",
                    "/v1/members/<id>:demote",
                    "/v1/members/<id>:replace",
                    "/v1/members/<id>/load",
                    "/v1/members/<id>/scrub",
                    "/v1/load",
                    "/metrics",
                    "/v1/queue",
                    "/v1/system",
                    "/v1/health",
                    "/v1/compact",
                    "/v1/root",
                    "/v1/digest",
                    "/v1/scrub",
                    "/v1/watches" -> List.of(Need.ofCluster(verb));
            // Everybody may see how rights are enforced, ask about themselves, and have tokens of their own.
            case "/v1/access/check", "/v1/access/tokens", "/v1/access/tokens/<id>", "/v1/access/tickets" -> List.of();
            case "/v1/access" ->
                request.changes() ? List.of(Need.of(Verb.MANAGE, AccessKind.ACCESS, "mode")) : List.of();
            case "/v1/access/users", "/v1/access/roles", "/v1/access/report" ->
                List.of(Need.of(verb == Verb.READ ? verb : Verb.MANAGE, AccessKind.ACCESS, KeyRange.ALL));
            default -> ofNamed(verb, route.template(), rest);
        };
    }

    /** Everything else is about one thing whose name is the first placeholder. */
    private static List<Need> ofNamed(Verb verb, String template, String rest) {
        String name = ResourceNames.ofPath(ResourceNames.segments(rest)[0]);
        boolean changesRights = template.startsWith("/v1/access/") && verb == Verb.WRITE;
        return List.of(Need.of(changesRights ? Verb.MANAGE : verb, kindOf(template), name));
    }

    /** A hook is told of the whole cluster, so whoever sees or makes one must be allowed to read that. */
    private static List<Need> hook(Verb verb, KeyRange hooks) {
        return List.of(Need.of(verb, AccessKind.HOOK, hooks), Need.ofCluster(Verb.READ));
    }

    private static AccessKind kindOf(String template) {
        String subject = template.split("[/:]")[2];
        return switch (subject) {
            case "locks", "semaphores", "elections" -> AccessKind.LOCK;
            case "processes", "singletons" -> AccessKind.PROCESS;
            case "ledgers" -> AccessKind.LEDGER;
            case "channels" -> AccessKind.CHANNEL;
            case "groups" -> AccessKind.GROUP;
            case "chat" -> AccessKind.CHAT;
            case "access" -> AccessKind.ACCESS;
            default -> throw new IllegalStateException("nobody has said what rights " + template + " takes");
        };
    }

    private static KeyRange range(Request request) {
        Params params = request.someParams(RANGE);
        Optional<Bytes> only =
                params.firstOf(KeyRanges.PARAMETERS).isPresent() ? Optional.empty() : params.bytes("key");
        return params.bytes("path")
                .or(() -> only)
                .filter(path -> path.size() > 0 && path.size() <= Key.SIZE_BYTES_MAX)
                .map((Bytes path) -> KeyRange.single(new Key(path)))
                .orElseGet(() -> KeyRanges.of(params));
    }
}
