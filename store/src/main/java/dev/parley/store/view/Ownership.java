package dev.parley.store.view;

import dev.parley.store.access.UserName;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Ties ownership to a user rather than to a name, so that a new user inherits nothing from a deleted one of the same name.
 *
 * <p>Leases, processes and hooks store their owner's name. Deleting the user <em>retires</em> that name in all of them: it becomes
 * {@code bob (deleted)}, which no user can have. They still belong to somebody else then, so they keep their protection from other users.
 * What lives outside the agreed state cannot be rewritten in that step, and stores an {@linkplain #identity identity} instead.
 */
public final class Ownership {
    private static final String RETIRED = " (deleted)";

    private static final Pattern CREATION = Pattern.compile("#\\d+$");

    private Ownership() {}

    /** False until all nodes follow these rules, because their states would differ otherwise. */
    public static boolean isByIdentity(MapView view) {
        return ClusterState.formatLevel(view) >= EntryCodec.LEVEL_OF_USER_IDENTITIES;
    }

    /** The name and the revision that created the user, as in {@code bob#17}. Only the name while nodes compare names. */
    public static String identity(MapView view, String user, long revision) {
        if (!isByIdentity(view) || !UserName.isValid(user)) {
            return user;
        }
        return view.liveAt(Keyspace.ACCESS, Access.Family.USER.keyOf(user), revision)
                .map(live -> user + "#" + live.createRevision())
                .orElse(user);
    }

    /** The name of the user with this identity, or an empty string if that user has been deleted. */
    public static String userOf(MapView view, String identity, long revision) {
        String user = nameOfIdentity(identity);
        return identity(view, user, revision).equals(identity) ? user : "";
    }

    /** The name in an {@linkplain #identity identity}, whether or not that user still exists. */
    public static String nameOfIdentity(String identity) {
        return CREATION.matcher(identity).replaceFirst("");
    }

    /** Whether an owner that was stored outside the agreed state is this identity, or is its name from before there were identities. */
    public static boolean isSame(String owner, String identity) {
        return identity.equals(owner) || identity.startsWith(owner + "#");
    }

    /** What stands for a deleted user where the user's name was stored. */
    public static String retired(String user) {
        return user + RETIRED;
    }

    /** The name that the owner has, or had until the user was deleted. */
    public static String nameOf(String owner) {
        return owner.endsWith(RETIRED) ? owner.substring(0, owner.length() - RETIRED.length()) : owner;
    }

    /** Retires the users that were deleted before the cluster was upgraded. */
    public static void retireUnknown(StateMap map, MapView uncached, long revision) {
        Set<String> users = Access.all(uncached, Access.Family.USER, revision).stream()
                .map(Access.Entry::name)
                .collect(Collectors.toSet());
        retire(map, uncached, owner -> UserName.isValid(owner) && !users.contains(owner));
    }

    /**
     * Visits every owned lease, process and hook.
     *
     * @param uncached the same state as {@code map}, read without keeping it in memory
     */
    public static void retire(StateMap map, MapView uncached, Predicate<String> isDeleted) {
        rewrite(map, uncached, List.of(SystemKeys.LEASE_OWNERS, SystemKeys.OWNERS), isDeleted);
    }

    /** As {@link #retire}, for a caller that uses {@link #retireLeases}. */
    public static void retireWithoutLeases(StateMap map, MapView uncached, Predicate<String> isDeleted) {
        rewrite(map, uncached, List.of(SystemKeys.OWNERS), isDeleted);
    }

    /** A user can have a million leases, so they keep the name, and count as retired if they are older than the deletion. */
    public static void retireLeases(StateMap map, String user, long deletionRevision) {
        SystemKeys.putNumber(map, SystemKeys.leasesRetired(user), deletionRevision);
    }

    /** The owner of a live lease, given the name that is stored with it. */
    static String ofLease(MapView view, long lease, String stored) {
        if (!UserName.isValid(stored)) {
            return stored;
        }
        long deletion = SystemKeys.number(view, SystemKeys.leasesRetired(stored), 0);
        boolean isRetired = deletion > 0
                && view.liveAt(Keyspace.LEASE, Leases.keyOf(lease), Long.MAX_VALUE)
                        .filter(live -> live.createRevision() < deletion)
                        .isPresent();
        return isRetired ? retired(stored) : stored;
    }

    /** Forgets the deletion of a user once the last of its leases has ended. */
    static void leaseEnded(StateMap map, String owner) {
        if (owner.endsWith(RETIRED) && Holdings.LEASES.of(map, owner) == 0) {
            Bytes cell = SystemKeys.leasesRetired(nameOf(owner));
            map.cell(cell).ifPresent(deletion -> map.removeCell(cell));
        }
    }

    private static void rewrite(StateMap map, MapView uncached, List<Bytes> families, Predicate<String> isDeleted) {
        Map<Bytes, Bytes> retired = new LinkedHashMap<>();
        for (Bytes prefix : families) {
            uncached.cells(prefix, (cell, owner) -> {
                if (isDeleted.test(owner.utf8())) {
                    retired.put(cell, Bytes.utf8(retired(owner.utf8())));
                }
                return true;
            });
        }
        retired.forEach(map::putCell);
    }
}
