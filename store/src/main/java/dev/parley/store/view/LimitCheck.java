package dev.parley.store.view;

import dev.parley.store.access.AccessKind;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.Outcome;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Claimant;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.data.SystemKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Applies the {@linkplain CountedLimit counted limits} to the replicated state. */
public record LimitCheck(MapView view, long revision) {
    /** How many items exist; empty if they are not part of the replicated state. */
    public OptionalLong used(CountedLimit limit) {
        long used =
                switch (limit) {
                    case ROLLOUTS -> Rollouts.underWay(view).size();
                    case OPEN_REVIEWS ->
                        Reviews.all(view, revision).stream()
                                .filter(review -> !review.isClosed())
                                .count();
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
                    case CHANNELS,
                            ROOMS,
                            CHANNEL_DELETIONS,
                            ROOM_DELETIONS,
                            GROUP_MEMBERS,
                            CHAT_CLIENTS,
                            CONNECTIONS,
                            CONNECTION_BYTES,
                            DESCRIPTORS -> -1;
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

    /** Why the user cannot create so many further items; empty if there is room. */
    public Optional<Outcome> refusal(CountedLimit limit, long added, String user, int formatLevel) {
        long total = used(limit).orElseThrow() + added;
        if (added == 0 || total <= limit.max()) {
            return Optional.empty();
        }
        int max = limit.share() == 0
                ? limit.max()
                : limit.maxFor(claimant(user, formatLevel), held(limit, user) + added - 1);
        return total <= max ? Optional.empty() : Optional.of(new Outcome.LimitReached(limit.text(), max));
    }

    /** Visits all items of the kind, which is affordable because only a full cluster asks. */
    private long held(CountedLimit limit, String user) {
        Stream<String> holders =
                switch (limit) {
                    case ROLLOUTS ->
                        Rollouts.underWay(view).stream()
                                .flatMap(id -> Rollouts.find(view, id).stream())
                                .map(Rollout::author);
                    case PROTECTIONS -> Protections.all(view, revision).stream().map(Protections.Restriction::author);
                    case FREEZES -> Protections.freezes(view, revision).stream().map(Protections.Restriction::author);
                    case HOOKS -> owners(AccessKind.HOOK.text());
                    case PROCESSES -> owners(AccessKind.PROCESS.text());
                    default -> owners(limit.text());
                };
        return holders.filter(user::equals).count();
    }

    private Stream<String> owners(String kind) {
        List<String> owners = new ArrayList<>();
        view.cells(SystemKeys.owner(kind, ""), (name, owner) -> owners.add(owner.utf8()));
        return owners.stream();
    }

    /** The cell that names the creator of an item that has neither an owner nor an author. */
    public static Bytes creatorCell(CountedLimit limit, Key item) {
        return SystemKeys.owner(limit.text(), SystemKeys.hash(item.bytes()));
    }
}
