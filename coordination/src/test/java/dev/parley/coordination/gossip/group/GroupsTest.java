package dev.parley.coordination.gossip.group;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.gossip.Mesh;
import dev.parley.coordination.gossip.MeshTrio;
import dev.parley.coordination.health.LoopSupervisor;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Claimant;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Holding;
import dev.parley.store.data.Shortage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
class GroupsTest {
    private static final Duration LONG = Duration.ofMinutes(5);

    private final Map<String, Groups> groups = new ConcurrentHashMap<>();
    private final LoopSupervisor parts = new LoopSupervisor(System::nanoTime);
    private final AtomicBoolean crash = new AtomicBoolean();
    private MeshTrio trio;

    @BeforeEach
    void start() {
        trio = new MeshTrio(this::open);
    }

    private void open(Mesh mesh) {
        groups.put(mesh.self().node(), Groups.open(mesh, this::nanos, System::currentTimeMillis, parts.part("groups")));
    }

    private long nanos() {
        if (crash.compareAndSet(true, false)) {
            throw new IllegalStateException("crashed on purpose");
        }
        return System.nanoTime();
    }

    @AfterEach
    void close() {
        groups.values().forEach(Groups::close);
        trio.close();
    }

    private List<String> seen(String node, String group) {
        return groups.get(node).members(group).stream()
                .map(member -> member.member() + "@" + member.node())
                .toList();
    }

    private void awaitEverywhere(String group, String... members) {
        List.of("n1", "n2", "n3").forEach(node -> awaitAt(node, group, members));
    }

    private void awaitAt(String node, String group, String... members) {
        await(node + " sees " + List.of(members)).until(() -> seen(node, group).equals(List.of(members)));
    }

    @Test
    @DisplayName("what looks after groups crashes, is started again, and misses nothing that ended meanwhile")
    void groupsGoOnAfterACrash() {
        groups.get("n1").keepAlive("g", "m", "", Bytes.EMPTY, Duration.ofSeconds(1), Claimant.ANONYMOUS);
        awaitEverywhere("g", "m@n1");
        crash.set(true);
        await().until(() -> !parts.look().crashes().isEmpty());
        awaitEverywhere("g");
        assertEquals(Map.of("groups", true), parts.look().working());
    }

    @Test
    @DisplayName("every node sees all members, and which of them are its own")
    void everyNodeSeesAllMembersAndItsOwn() {
        groups.get("n1").join("chat_servers", "n1", Bytes.EMPTY);
        groups.get("n2").join("chat_servers", "n2", Bytes.EMPTY);
        groups.get("n2").join("chat_clients", "ann", Bytes.utf8("{\"age\":7}"));
        awaitEverywhere("chat_servers", "n1@n1", "n2@n2");
        awaitEverywhere("chat_clients", "ann@n2");
        assertEquals(
                "{\"age\":7}",
                groups.get("n3").members("chat_clients").getFirst().data().utf8());
        assertEquals(List.of(), groups.get("n3").localMembers("chat_servers"));
        assertEquals(1, groups.get("n2").localMembers("chat_servers").size());
    }

    @Test
    @DisplayName("who joins twice leaves twice; leaving one group leaves no other")
    void whoJoinsTwiceLeavesTwice() {
        Groups.Membership first = groups.get("n1").join("g", "ann", Bytes.EMPTY);
        Groups.Membership second = groups.get("n1").join("g", "ann", Bytes.EMPTY);
        groups.get("n1").join("other", "ann", Bytes.EMPTY);
        awaitEverywhere("g", "ann@n1");
        first.close();
        first.close();
        assertEquals(List.of("ann@n1"), seen("n1", "g"));
        second.close();
        awaitEverywhere("g");
        awaitEverywhere("other", "ann@n1");
    }

    @Test
    @DisplayName("a member that is not kept alive leaves, and so do all of a node that dies")
    void whoDiesLeaves() {
        groups.get("n1").keepAlive("g", "short", "", Bytes.EMPTY, Duration.ofMillis(300), Claimant.ANONYMOUS);
        groups.get("n1").keepAlive("g", "long", "", Bytes.EMPTY, LONG, Claimant.ANONYMOUS);
        groups.get("n2").join("g", "ann", Bytes.EMPTY);
        awaitEverywhere("g", "ann@n2", "long@n1");
        trio.kill("n2");
        groups.remove("n2").close();
        awaitAt("n1", "g", "long@n1");
        awaitAt("n3", "g", "long@n1");
        trio.start("n2", this::open);
        trio.awaitWhole();
        awaitEverywhere("g", "long@n1");
    }

    @Test
    @DisplayName("each side of a partition shows whom it reaches; afterwards all show the union, once")
    void groupsMergeAfterAPartition() {
        groups.get("n1").join("g", "a", Bytes.EMPTY);
        groups.get("n3").join("g", "c", Bytes.EMPTY);
        awaitEverywhere("g", "a@n1", "c@n3");
        trio.isolate("n3");
        awaitAt("n3", "g", "c@n3");
        awaitAt("n1", "g", "a@n1");
        groups.get("n2").join("g", "b", Bytes.EMPTY);
        groups.get("n3").join("g", "d", Bytes.EMPTY);
        groups.get("n1").keepAlive("g", "both", "", Bytes.EMPTY, LONG, Claimant.ANONYMOUS);
        groups.get("n3").keepAlive("g", "both", "", Bytes.EMPTY, LONG, Claimant.ANONYMOUS);
        trio.heal();
        awaitEverywhere("g", "a@n1", "b@n2", "both@n3", "c@n3", "d@n3");
    }

    /** Everything that is said of them must fit into what may wait for a connection. */
    @Test
    void aNodeTakesAsManyMembersAsItCanTellAPeerThatConnects() {
        Bytes data = Bytes.wrap(new byte[Groups.DATA_BYTES_MAX]);
        int members = 0;
        while (groups.get("n1").keepAlive("g", "m" + members, "", data, LONG, Claimant.ANONYMOUS)
                instanceof Groups.Kept.Joined) {
            members++;
        }
        int all = members;
        assertTrue(all > 700 && all * data.size() <= Groups.OWN_BYTES_MAX, all + " members");
        assertEquals(
                new Groups.Kept.KeptAlive(), groups.get("n1").keepAlive("g", "m0", "", data, LONG, Claimant.ANONYMOUS));
        assertEquals(
                new Groups.Kept.Joined(), groups.get("n2").keepAlive("g", "other", "", data, LONG, Claimant.ANONYMOUS));
        groups.get("n1").leave("g", "m0", owner -> {});
        assertEquals(
                new Groups.Kept.Joined(), groups.get("n1").keepAlive("g", "m0", "", data, LONG, Claimant.ANONYMOUS));
        trio.kill("n3");
        groups.remove("n3").close();
        trio.start("n3", this::open);
        await().until(() -> groups.get("n3").members("g").size() == all + 1);
    }

    @Test
    void aMemberMayBeKeptAliveAndTakenOutThroughAnyNode() {
        assertEquals(
                new Groups.Kept.Joined(),
                groups.get("n1").keepAlive("g", "ann", "", Bytes.EMPTY, LONG, Claimant.ANONYMOUS));
        awaitEverywhere("g", "ann@n1");
        long joinedAt = groups.get("n1").members("g").getFirst().joinedAtMillis();
        assertEquals(
                new Groups.Kept.KeptAlive(),
                groups.get("n2").keepAlive("g", "ann", "", Bytes.EMPTY, LONG, Claimant.ANONYMOUS));
        awaitEverywhere("g", "ann@n2");
        assertEquals(joinedAt, groups.get("n3").members("g").getFirst().joinedAtMillis());
        groups.get("n3").leave("g", "ann", owner -> {});
        awaitEverywhere("g");
        assertEquals(
                new Groups.Kept.Joined(),
                groups.get("n1").keepAlive("g", "ann", "", Bytes.EMPTY, LONG, Claimant.ANONYMOUS));
        awaitEverywhere("g", "ann@n1");
    }

    @Test
    @DisplayName("a broadcast reaches who listens to the group, on every node, and nobody else")
    void aBroadcastReachesOneGroupEverywhere() {
        List<String> heard = new CopyOnWriteArrayList<>();
        groups.forEach((node, own) -> {
            own.listen("g", events -> events.forEach(event -> heard.add(node + " " + text(event))));
            own.listen("other", event -> heard.add(node + " other"));
        });
        groups.get("n1").join("g", "ann", Bytes.EMPTY);
        awaitEverywhere("g", "ann@n1");
        assertEquals(1, groups.get("n2").broadcast("g", Bytes.utf8("1")));
        await().until(() -> heard.size() == 6);
        List<String> expected = new ArrayList<>();
        List.of("n1", "n2", "n3").forEach(node -> expected.addAll(List.of(node + " message 1 of n2", node + " +ann")));
        assertEquals(
                expected.stream().sorted().toList(), heard.stream().sorted().toList());
    }

    private static String text(GroupEvent event) {
        return switch (event) {
            case GroupEvent.Joined(GroupMember member) -> "+" + member.member();
            case GroupEvent.Left(GroupMember member) -> "-" + member.member();
            case GroupEvent.Message(String node, Bytes data) -> "message " + data.utf8() + " of " + node;
        };
    }

    /** No timeout may end a wait, however busy the machine is. */
    private void restartWithStoppedClocks() {
        close();
        trio = new MeshTrio(
                mesh -> groups.put(mesh.self().node(), Groups.open(mesh, () -> 0, () -> 0, parts.part("patient"))),
                LONG);
        groups.forEach((node, own) -> own.join("ready", node, Bytes.EMPTY));
        awaitEverywhere("ready", "n1@n1", "n2@n2", "n3@n3");
    }

    @Test
    void aRenewalThroughAnyNodeKeepsWhatItLeavesOut() {
        restartWithStoppedClocks();
        Random random = new Random(1);
        Bytes data = Bytes.EMPTY;
        Duration ttl = Duration.ofSeconds(30);
        for (int round = 0; round < 200; round++) {
            // A renewal that names both does not wait for the others, so it could lose against the one before it.
            int named = round == 0 ? 0 : random.nextInt(3);
            var renewal = new Groups.Renewal(
                    Optional.of(Bytes.utf8("" + round)).filter(_ -> named == 1),
                    Optional.of(Duration.ofMinutes(round)).filter(_ -> named == 2));
            data = renewal.data().orElse(data);
            ttl = renewal.ttl().orElse(ttl);
            Groups node = groups.get("n" + (1 + random.nextInt(3)));
            node.renew("g", "m", "", renewal, Claimant.ANONYMOUS, _ -> {});
            GroupMember member = node.find("g", "m").orElseThrow();
            assertEquals(data, member.data(), "round " + round);
            assertEquals(ttl.toMillis(), member.ttlMillis(), "round " + round);
        }
    }

    @Test
    void aLeaveThroughAnotherNodeRightAfterTheJoinSeesTheOwnerAndRemovesTheMember() {
        restartWithStoppedClocks();
        Random random = new Random(1);
        for (int round = 0; round < 200; round++) {
            String joinedAt = "n" + (1 + random.nextInt(3));
            assertEquals(
                    new Groups.Kept.Joined(),
                    groups.get(joinedAt).keepAlive("g", "m", "ann", Bytes.EMPTY, LONG, Claimant.ANONYMOUS));
            List<String> owners = new ArrayList<>();
            groups.get("n" + (1 + random.nextInt(3))).leave("g", "m", owners::add);
            assertEquals(List.of("ann"), owners);
            assertEquals(List.of(), seen(joinedAt, "g"));
        }
    }

    @Test
    void aLeaveSucceedsWhileAPeerIsCutOff() {
        groups.get("n1").keepAlive("g", "m", "", Bytes.EMPTY, LONG, Claimant.ANONYMOUS);
        awaitEverywhere("g", "m@n1");
        trio.isolate("n3");
        groups.get("n2").leave("g", "m", owner -> {});
        awaitAt("n1", "g");
    }

    private Shortage fill(String user, boolean isRoot, Bytes data) {
        for (int member = 0; ; member++) {
            if (groups.get("n1").keepAlive(user, "m" + member, user + "#7", data, LONG, new Claimant(user, isRoot))
                    instanceof Groups.Kept.Refused(Shortage shortage)) {
                return shortage;
            }
        }
    }

    @Test
    void aFullReserveStillReachesAPeerThatConnects() {
        Bytes data = Bytes.wrap(new byte[Groups.DATA_BYTES_MAX]);
        Shortage shortage = fill("orders", false, data);
        assertEquals(CountedLimit.GROUP_MEMBER_BYTES, shortage.limit());
        assertTrue(shortage.isOwnShare());
        fill("billing", false, data);
        assertFalse(fill("ann", true, data).isOwnShare());
        Map<String, Integer> sizes = Map.copyOf(groups.get("n1").sizes());
        assertTrue(sizes.get("orders") > 650 && sizes.get("billing") > 20 && sizes.get("ann") > 20, sizes::toString);
        assertEquals(
                new Groups.Kept.KeptAlive(),
                groups.get("n1").keepAlive("orders", "m0", "orders#7", data, LONG, new Claimant("orders", false)));

        trio.kill("n3");
        groups.remove("n3").close();
        trio.start("n3", this::open);
        await().until(() -> groups.get("n3").sizes().equals(sizes));

        Groups other = groups.get("n3");
        assertEquals(sizes.get("orders"), other.leaveAll(other.ownedBy("orders")));
        await().until(() -> groups.get("n1").largestHoldersOfBytes().size() == 2);
        assertEquals(sizes.get("billing"), groups.get("n1").sizes().get("billing"));
    }

    @Test
    void neitherManyMembersNorTheChatsPresenceUseUpTheReserve() {
        assertEquals(new Shortage(CountedLimit.GROUP_MEMBERS, 10_000, true), fill("orders", false, Bytes.EMPTY));
        for (int client = 0; client < 3_000; client++) {
            groups.get("n1").join("presence", "client" + client, Bytes.EMPTY);
        }
        fill("billing", false, Bytes.EMPTY);
        assertEquals(
                List.of(new Holding("orders", 10_000), new Holding("billing", 500)),
                groups.get("n1").largestHoldersOfMembers());
    }
}
