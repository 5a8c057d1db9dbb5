package dev.parley.store.view;

import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.Outcome;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Claimant;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Holding;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.data.Reserve;
import dev.parley.store.data.SystemKeys;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Applies the {@linkplain CountedLimit counted limits} to the replicated state. */
public record LimitCheck(MapView view, long revision) {
    /** How much is in use, in the unit of the limit; empty if its items are not part of the replicated state. */
    public OptionalLong used(CountedLimit limit) {
        long used =
                switch (limit) {
                    case ROLLOUTS -> Rollouts.underWay(view).size();
                    case OPEN_REVIEWS -> Reviews.open(view, revision).size();
                    case PENDING_PROPOSALS -> ConfigProposals.pending(view).size();
                    case SCHEMAS -> view.count(Keyspace.CONFIG_SCHEMA, KeyRange.ALL, revision);
                    case PROTECTIONS -> Protections.all(view, revision).size();
                    case FREEZES -> Protections.freezes(view, revision).size();
                    case HOOKS -> Hooks.count(view);
                    case GUARDS -> SystemKeys.number(view, SystemKeys.GUARD_COUNT, 0);
                    case QUOTAS -> Quotas.progress(view).size();
                    case PROCESSES -> SystemKeys.number(view, SystemKeys.PROCESS_COUNT, 0);
                    case LEASES -> Leases.count(view);
                    case USERS -> count(Access.Family.USER);
                    case ROLES -> count(Access.Family.ROLE);
                    case TOKENS -> count(Access.Family.TOKEN);
                    case ISSUERS -> count(Access.Family.ISSUER);
                    case MEMBERS -> Members.all(view).size();
                    case REMEMBERED_RESPONSES, REMEMBERED_RESPONSE_BYTES -> RememberedAnswers.used(view, limit.unit());
                    case REPORTS -> SystemKeys.number(view, SystemKeys.CONFIG_ACK_COUNT, 0);
                    case HOOK_BACKLOG ->
                        HookBacklog.holdings(view, revision).stream()
                                .mapToLong(Holding::amount)
                                .sum();
                    case LISTED_ROLLOUTS -> SystemKeys.number(view, SystemKeys.ROLLOUT_COUNT, 0);
                    case KEPT_REVIEWS -> Reviews.all(view, revision).size();
                    default -> -1;
                };
        return used < 0 ? OptionalLong.empty() : OptionalLong.of(used);
    }

    private long count(Access.Family family) {
        return SystemKeys.number(view, SystemKeys.accessCount(family.text()), 0);
    }

    /** Reserves need enforced access control, because otherwise a client can give any name. */
    public Claimant claimant(String user, int formatLevel) {
        return formatLevel >= EntryCodec.LEVEL_OF_RESERVES && Access.state(view).mode() == Access.Mode.ENFORCE
                ? new Claimant(user, Access.rights(view, user, revision).isUnlimited())
                : Claimant.ANONYMOUS;
    }

    /**
     * The users who hold the most, largest first. Items without a known holder are left out, and a deleted user appears under its
     * {@linkplain Ownership#retired retired name}. Visits up to 13,000 items.
     */
    public List<Holding> largestHolders(CountedLimit limit, int countMax) {
        return largest(new LimitHolders(view, revision).all(limit), countMax);
    }

    /**
     * As {@link #largestHolders}, but only with the reports of the last hour. Reports never expire, so a user who has stopped flooding
     * them would otherwise be named for ever, although its old reports are the first to go and harm nobody.
     */
    public List<Holding> largestActiveHolders(CountedLimit limit, int countMax) {
        return limit == CountedLimit.REPORTS
                ? largest(new LimitHolders(view, revision).ofRecentReports(), countMax)
                : largestHolders(limit, countMax);
    }

    private static List<Holding> largest(List<Holding> holdings, int countMax) {
        return holdings.stream()
                .filter(holding -> !holding.user().isEmpty())
                .sorted(Holding.LARGEST_FIRST)
                .limit(countMax)
                .toList();
    }

    /** Why the user cannot create so many further items; empty if there is room. */
    public Optional<Outcome> refusal(CountedLimit limit, long added, String user, int formatLevel) {
        return reached(limit, added, user, formatLevel).map(Outcome.class::cast);
    }

    Optional<Outcome.LimitReached> reached(CountedLimit limit, long added, String user, int formatLevel) {
        long total = used(limit).orElseThrow();
        if (added == 0 || total + added <= limit.max()) {
            return Optional.empty();
        }
        Claimant claimant = hasReserve(limit, formatLevel) ? claimant(user, formatLevel) : Claimant.ANONYMOUS;
        boolean hasShares = formatLevel >= EntryCodec.LEVEL_OF_SHARES;
        long held = claimant.user().isEmpty() || claimant.isAdministrator()
                ? 0
                : new LimitHolders(view, revision).heldBy(limit, user, hasShares);
        return Reserve.above(limit)
                .check(claimant, held, total, added)
                .map(shortage ->
                        new Outcome.LimitReached(limit.text(), shortage.max(), hasShares && shortage.isOwnShare()));
    }

    private static boolean hasReserve(CountedLimit limit, int formatLevel) {
        return switch (limit) {
            case OPEN_REVIEWS, PENDING_PROPOSALS, LEASES, USERS, ROLES -> formatLevel >= EntryCodec.LEVEL_OF_SHARES;
            default -> limit.share() > 0;
        };
    }

    /** The cell that names the creator of an item that has neither an owner nor an author. */
    public static Bytes creatorCell(CountedLimit limit, Key item) {
        return SystemKeys.owner(limit.text(), SystemKeys.hash(item.bytes()));
    }
}
