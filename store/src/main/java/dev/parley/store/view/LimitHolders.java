package dev.parley.store.view;

import dev.parley.store.access.AccessKind;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Holding;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.data.SystemKeys;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds out who holds the items of a limit. For most limits it visits all items, which is affordable because only a full cluster and an
 * administrator ask.
 */
record LimitHolders(MapView view, long revision) {
    private static final Duration RECENT = Duration.ofHours(1);

    /** In no particular order; empty for a limit whose items are not part of the replicated state, or belong to no user. */
    List<Holding> all(CountedLimit limit) {
        return switch (limit) {
            case TOKENS, LEASES, PENDING_PROPOSALS ->
                counter(limit).orElseThrow().all(view);
            case REMEMBERED_RESPONSES, REMEMBERED_RESPONSE_BYTES ->
                ShareAccounts.holdings(view, ShareQueue.Kind.RESPONSES, limit.unit());
            case REPORTS -> ShareAccounts.holdings(view, ShareQueue.Kind.REPORTS, limit.unit());
            case ROLLOUTS ->
                tally(Rollouts.underWay(view).stream()
                        .flatMap(id -> Rollouts.findLazily(view, id).stream())
                        .map(Rollout::author));
            case HOOK_BACKLOG -> HookBacklog.holdings(view, revision);
            case LISTED_ROLLOUTS -> tally(RolloutAuthors.all(view, revision).values().stream());
            case OPEN_REVIEWS -> tally(Reviews.open(view, revision).stream().map(Review::author));
            case KEPT_REVIEWS -> tally(Reviews.all(view, revision).stream().map(Review::author));
            case PROTECTIONS -> tally(Protections.all(view, revision).stream().map(Protections.Restriction::author));
            case FREEZES -> tally(Protections.freezes(view, revision).stream().map(Protections.Restriction::author));
            case HOOKS -> tally(owners(AccessKind.HOOK.text()));
            case PROCESSES -> tally(owners(AccessKind.PROCESS.text()));
            case SCHEMAS, GUARDS, QUOTAS, USERS, ROLES, ISSUERS -> tally(owners(limit.text()));
            default -> List.of();
        };
    }

    List<Holding> ofRecentReports() {
        long horizon = ClusterClock.lastTickMillis(view) - RECENT.toMillis();
        List<String> holders = new ArrayList<>();
        view.scan(Keyspace.CONFIG_ACK, KeyRange.ALL, revision, false, (key, live) -> {
            ConfigAck report = ConfigAck.of(live);
            if (report.atMillis() > horizon) {
                holders.add(report.holder());
            }
            return true;
        });
        return tally(holders.stream());
    }

    /** @param withDeleted whether to add what deleted users of this name have left */
    long heldBy(CountedLimit limit, String user, boolean withDeleted) {
        Optional<Holdings> counter = counter(limit);
        if (counter.isPresent()) {
            return withDeleted
                    ? counter.get().ofName(view, user)
                    : counter.get().of(view, user);
        }
        return all(limit).stream()
                .filter(holding -> user.equals(withDeleted ? Ownership.nameOf(holding.user()) : holding.user()))
                .mapToLong(Holding::amount)
                .sum();
    }

    private static Optional<Holdings> counter(CountedLimit limit) {
        return switch (limit) {
            case TOKENS -> Optional.of(Holdings.TOKENS);
            case LEASES -> Optional.of(Holdings.LEASES);
            case PENDING_PROPOSALS -> Optional.of(Holdings.PENDING_PROPOSALS);
            default -> Optional.empty();
        };
    }

    private Stream<String> owners(String kind) {
        List<String> owners = new ArrayList<>();
        view.cells(SystemKeys.owner(kind, ""), (name, owner) -> owners.add(owner.utf8()));
        return owners.stream();
    }

    private static List<Holding> tally(Stream<String> holders) {
        return holders.collect(Collectors.groupingBy(holder -> holder, Collectors.counting())).entrySet().stream()
                .map(entry -> new Holding(entry.getKey(), entry.getValue()))
                .toList();
    }
}
