package dev.parley.coordination.gossip.group;

import dev.parley.store.data.Claimant;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.HolderAccount;
import dev.parley.store.data.MemoryBudget;
import dev.parley.store.data.Reserve;
import dev.parley.store.data.Shortage;
import dev.parley.store.view.Ownership;
import java.util.Optional;

/**
 * What each user holds of the members that renew through this node. A deleted user's members count toward a new user of the same name.
 * The presence of chat clients is left out: the limit on those clients bounds it, and it must not use up the reserve for members.
 */
final class MemberShares {
    private static final Reserve MEMBERS = Reserve.above(CountedLimit.GROUP_MEMBERS);
    private static final Reserve BYTES =
            Reserve.within(CountedLimit.GROUP_MEMBER_BYTES, MemoryBudget.GROUP_MEMBERS.bytes() / 3);

    final HolderAccount members = new HolderAccount();
    final HolderAccount bytes = new HolderAccount();

    /** @param sign 1 for a member that joins, and -1 for one that leaves */
    void count(GroupEntry entry, int sign) {
        String user = Ownership.nameOfIdentity(entry.user());
        members.add(user, sign);
        bytes.add(user, (long) sign * entry.bytes());
    }

    Optional<Shortage> check(Claimant claimant, int addedMembers, int addedBytes) {
        return MEMBERS.check(claimant, members.of(claimant.user()), members.total(), addedMembers)
                .or(() -> BYTES.check(claimant, bytes.of(claimant.user()), bytes.total(), addedBytes));
    }
}
