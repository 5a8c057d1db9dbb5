package dev.parley.http.api.access;

import dev.parley.coordination.gossip.group.Groups;
import dev.parley.coordination.gossip.group.OwnedMember;
import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.caller.WriteHeaders;
import dev.parley.http.api.cluster.metrics.HoldingKind;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.LeaseIds;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.Command;
import dev.parley.store.command.Command.ClientCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.turns.Turns;
import dev.parley.store.view.Access;
import dev.parley.store.view.CommandNeeds;
import dev.parley.store.view.Ownership;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * {@code /v1/access/users/<name>/holdings}: what a user holds of the cluster's limits, also after that user was deleted. A release keeps
 * no state: each request ends one page of what still exists, so a client can repeat or resume it through any node.
 */
public final class HoldingsResource implements Resource {
    /** Users may list their own holdings, so the handler checks the permission to read. */
    private static final RouteRights RIGHTS = RouteRights.of((request, name) -> request.changes()
            ? List.of(Need.of(Verb.MANAGE, AccessKind.ACCESS, UserFields.nameInPath(name)))
            : List.of());

    private final Groups groups;
    private final LongSupplier epochMillis;

    /** @param changed how many items stay because they were changed in the meantime */
    private record Progress(long released, long changed, Optional<String> next) {}

    public HoldingsResource(Groups groups, LongSupplier epochMillis) {
        this.groups = groups;
        this.epochMillis = epochMillis;
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.replicated("/v1/access/users/<name>/holdings", RIGHTS, AuditClass.ACCESS)
                .get("list the holdings of <name>", this::list)
                .delete("release the holdings of <name>", this::release));
    }

    private Answer list(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        String user = UserFields.nameInPath(ctx.pathParam("name"));
        Caller caller = request.caller();
        if (!user.equals(caller.user())) {
            caller.require(Need.of(Verb.READ, AccessKind.ACCESS, user));
        }
        try (OpenRead read = ReadLevel.of(request.params(ReadLevel.NEWEST)).open(request.replica())) {
            var holdings = new UserHoldings(caller, read.view(), read.revision(), user);
            List<UserHoldings.Entry> entries = new ArrayList<>();
            for (HoldingKind kind : HoldingKind.values()) {
                entries.addAll(
                        kind == HoldingKind.GROUP_MEMBERS
                                ? holdings.ofGroups(groups.ownedBy(user))
                                : holdings.of(kind, epochMillis.getAsLong()));
            }
            entries.addAll(holdings.others());
            JsonWriter json = new JsonWriter(1 << 10);
            json.object().name("user").text(user);
            json.name("exists")
                    .bool(Access.user(read.view(), user, read.revision()).isPresent());
            json.name("revision").number(read.revision()).name("holdings").array();
            entries.forEach(entry -> write(json, entry));
            return read.mark(Answer.json(200, json.endArray().end()));
        }
    }

    private static void write(JsonWriter json, UserHoldings.Entry entry) {
        json.object().name("kind").text(entry.kind()).name("owner").text(entry.owner());
        json.name("count").number(entry.count()).name("names").array();
        entry.names().forEach(json::text);
        json.endArray();
        json.name("releasable").bool(HoldingKind.named(entry.kind()).isPresent());
        json.end();
    }

    private Answer release(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        String user = UserFields.nameInPath(ctx.pathParam("name"));
        Params params = request.params(List.of("kind", "deleted", "after", "timeout"));
        HoldingKind kind = params.text("kind")
                .flatMap(HoldingKind::named)
                .orElseThrow(() -> Problem.parameter(
                        "kind", "kind must be one of " + String.join(", ", HoldingKind.texts()) + "."));
        boolean isOnlyDeleted = params.flag("deleted");
        Predicate<String> isOwner =
                owner -> owner.equals(Ownership.retired(user)) || (!isOnlyDeleted && owner.equals(user));
        request.trail()
                .describe("release the " + kind.text() + " of " + (isOnlyDeleted ? Ownership.retired(user) : user));
        Progress progress = new Release(request, user, isOwner, params).of(kind);
        JsonWriter json = new JsonWriter(128);
        json.object().name("released").number(progress.released());
        json.name("changed").number(progress.changed());
        json.name("more").bool(progress.next().isPresent()).name("next");
        progress.next().ifPresentOrElse(json::text, json::nothing);
        return Answer.json(200, json.end());
    }

    /** One request to release a page. The caller's permissions for the whole page are checked before anything ends. */
    private final class Release {
        private final ApiRequest request;
        private final String user;
        private final Predicate<String> isOwner;
        private final String after;
        private final Duration timeout;

        Release(ApiRequest request, String user, Predicate<String> isOwner, Params params) {
            this.request = request;
            this.user = user;
            this.isOwner = isOwner;
            this.after = params.text("after").orElse("");
            this.timeout = params.timeout();
        }

        Progress of(HoldingKind kind) {
            return switch (kind) {
                case LEASES -> submit(read -> ReleasePage.ofLeases(read.view(), isOwner, afterLease()));
                case PROCESSES -> submit(read -> ReleasePage.ofProcesses(read.view(), isOwner, after));
                case HOOKS -> submit(read -> ReleasePage.ofHooks(read.view(), read.revision(), isOwner, after));
                case TOKENS -> tokens();
                case GROUP_MEMBERS -> members();
            };
        }

        private long afterLease() {
            return after.isEmpty()
                    ? 0
                    : LeaseIds.parse(after)
                            .orElseThrow(() -> Problem.parameter("after", "after must be the id of a lease."));
        }

        private OpenRead open() {
            return new ReadLevel(false, 0, Optional.empty(), timeout).open(request.replica());
        }

        private UserHoldings holdings(OpenRead read) {
            return new UserHoldings(request.caller(), read.view(), read.revision(), user);
        }

        private Progress tokens() {
            int count;
            try (OpenRead read = open()) {
                count = isOwner.test(user)
                        ? holdings(read).tokenIds(user, epochMillis.getAsLong()).size()
                        : 0;
            }
            if (count > 0) {
                apply(List.of(new AccessCommand.DeleteTokens(user, "")), Optional.empty());
            }
            return new Progress(count, 0, Optional.empty());
        }

        /** A member's client may join again at once, so the order of names, not the members' absence, ensures progress. */
        private Progress members() {
            List<OwnedMember> rest;
            try (OpenRead read = open()) {
                UserHoldings holdings = holdings(read);
                rest = groups.ownedBy(user).stream()
                        .filter(member -> UserHoldings.nameOf(member).compareTo(after) > 0
                                && isOwner.test(holdings.ownerOf(member)))
                        .sorted(Comparator.comparing(UserHoldings::nameOf))
                        .toList();
            }
            List<OwnedMember> page = rest.subList(0, Math.min(rest.size(), ReleasePage.ITEMS_MAX));
            page.forEach(member -> request.caller().require(Need.of(Verb.MANAGE, AccessKind.GROUP, member.group())));
            Turns.commit();
            return new Progress(
                    groups.leaveAll(page),
                    0,
                    page.size() < rest.size() ? Optional.of(UserHoldings.nameOf(page.getLast())) : Optional.empty());
        }

        private Progress submit(Function<OpenRead, ReleasePage> find) {
            ReleasePage page;
            try (OpenRead read = open()) {
                page = find.apply(read);
                Caller caller = request.caller();
                var needs = new CommandNeeds(read.view(), read.revision(), caller.user());
                page.commands().forEach(command -> needs.of(command).forEach(caller::require));
            }
            return apply(page.commands(), page.next());
        }

        private Progress apply(List<ClientCommand> commands, Optional<String> next) {
            WriteHeaders headers = WriteHeaders.of(request);
            List<CompletableFuture<Result>> pending = new ArrayList<>();
            for (Command command : commands) {
                var result = new CompletableFuture<Result>();
                request.replica().submit(headers.following(command), timeout, result::complete);
                pending.add(result);
            }
            return tally(pending.stream().map(CompletableFuture::join).toList(), next);
        }
    }

    /** @throws Problem unless every item has ended or has been changed; the problem says whether some of them may have ended */
    private static Progress tally(List<Result> results, Optional<String> next) {
        long released = 0;
        long changed = 0;
        List<Problem> failures = new ArrayList<>();
        boolean isInDoubt = false;
        for (Result result : results) {
            switch (result) {
                case Result.Unknown unknown -> isInDoubt = true;
                case Result.NotApplied(var why) -> failures.add(Outcomes.refusal(why));
                case Result.Decided decided -> {
                    switch (decided.outcome()) {
                        case Outcome.LeaseUnknown gone -> {}
                        case Outcome.PreconditionFailed moved -> changed += moved.actual() == 0 ? 0 : 1;
                        case Outcome.Refused refused ->
                            failures.add(Outcomes.problem(refused, decided.revision(), Outcomes.Asked.NOTHING));
                        default -> released++;
                    }
                }
            }
        }
        if (isInDoubt || (released > 0 && !failures.isEmpty())) {
            throw Outcomes.unknown("Only some of the items may have been released. It is safe to repeat the request."
                    + (failures.isEmpty() ? "" : " " + failures.getFirst().detail()));
        }
        if (!failures.isEmpty()) {
            throw failures.getFirst();
        }
        return new Progress(released, changed, next);
    }
}
