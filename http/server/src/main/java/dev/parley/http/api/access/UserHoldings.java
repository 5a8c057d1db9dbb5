package dev.parley.http.api.access;

import dev.parley.coordination.gossip.group.OwnedMember;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.cluster.metrics.HoldingKind;
import dev.parley.store.access.AccessKind;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.MapView;
import dev.parley.store.view.Access;
import dev.parley.store.view.Holdings;
import dev.parley.store.view.LimitCheck;
import dev.parley.store.view.Ownership;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What one user holds, and what deleted users of the same name have left. It tells only what the caller may know. */
record UserHoldings(Caller caller, MapView view, long revision, String user) {
    private static final int NAMES_MAX = 10;

    /**
     * @param kind the name of the limit toward which the items count
     * @param owner the user, or the {@linkplain Ownership#retired retired name}
     * @param names the first few that the caller may read; leases have a listing of their own
     */
    record Entry(String kind, String owner, long count, List<String> names) {}

    /** One entry for each owner who holds items of a kind that is part of the replicated state. Expired tokens do not count. */
    List<Entry> of(HoldingKind kind, long nowMillis) {
        return byOwner(owner -> switch (kind) {
            case LEASES -> new Entry(kind.text(), owner, Holdings.LEASES.of(view, owner), List.of());
            case TOKENS -> entry(kind, owner, tokenIds(owner, nowMillis), id -> true);
            case PROCESSES -> owned(kind, owner, AccessKind.PROCESS);
            case HOOKS -> owned(kind, owner, AccessKind.HOOK);
            case GROUP_MEMBERS -> throw new IllegalArgumentException("group members are not part of the state");
        });
    }

    /** @param members those of all users of this name */
    List<Entry> ofGroups(List<OwnedMember> members) {
        return byOwner(owner -> {
            List<OwnedMember> own = members.stream()
                    .filter(member -> ownerOf(member).equals(owner))
                    .toList();
            List<String> names = own.stream()
                    .filter(member -> caller.sees(AccessKind.GROUP, member.group()))
                    .limit(NAMES_MAX)
                    .map(UserHoldings::nameOf)
                    .toList();
            return new Entry(HoldingKind.GROUP_MEMBERS.text(), owner, own.size(), names);
        });
    }

    /** The items that count toward a refusing limit of the replicated state, but have no {@link HoldingKind}. */
    List<Entry> others() {
        var check = new LimitCheck(view, revision);
        return Stream.of(CountedLimit.values())
                .filter(limit -> limit.whenFull() == CountedLimit.WhenFull.REFUSES
                        && HoldingKind.of(limit).isEmpty())
                .flatMap(limit -> check.largestHolders(limit, Integer.MAX_VALUE).stream()
                        .filter(holding -> owners().anyMatch(holding.user()::equals))
                        .map(holding -> new Entry(limit.text(), holding.user(), holding.amount(), List.of())))
                .toList();
    }

    /** A member that joined before there were identities has only a name, and belongs to whoever has that name now. */
    String ownerOf(OwnedMember member) {
        boolean isCurrent = Access.user(view, user, revision).isPresent()
                && Ownership.isSame(member.identity(), Ownership.identity(view, user, revision));
        return isCurrent ? user : Ownership.retired(user);
    }

    static String nameOf(OwnedMember member) {
        return member.group() + "/" + member.member();
    }

    List<String> tokenIds(String owner, long nowMillis) {
        return owner.equals(user)
                ? Access.tokenIds(
                        view,
                        revision,
                        token -> token.user().equals(user) && !token.isOver(nowMillis),
                        Integer.MAX_VALUE)
                : List.of(); // tokens are deleted with their user
    }

    private Stream<String> owners() {
        return Stream.of(user, Ownership.retired(user)).filter(caller::seesHoldingsOf);
    }

    private List<Entry> byOwner(Function<String, Entry> entryOf) {
        return owners().map(entryOf).filter(entry -> entry.count() > 0).toList();
    }

    private Entry owned(HoldingKind kind, String owner, AccessKind access) {
        return entry(kind, owner, Access.ownedBy(view, access, owner::equals), name -> caller.sees(access, name));
    }

    private static Entry entry(HoldingKind kind, String owner, List<String> names, Predicate<String> isShown) {
        return new Entry(
                kind.text(),
                owner,
                names.size(),
                names.stream().filter(isShown).limit(NAMES_MAX).toList());
    }
}
