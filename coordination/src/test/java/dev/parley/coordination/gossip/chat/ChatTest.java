package dev.parley.coordination.gossip.chat;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.gossip.Mesh;
import dev.parley.coordination.gossip.MeshTrio;
import dev.parley.store.chat.ChatMessage;
import dev.parley.store.chat.IncompleteMark;
import dev.parley.store.chat.RoomRetention;
import dev.parley.store.data.CountedLimit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Execution(ExecutionMode.CONCURRENT)
class ChatTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final List<String> NODES = List.of("n1", "n2", "n3");

    @TempDir
    Path directory;

    private final Map<String, Chat> chats = new ConcurrentHashMap<>();
    private final Map<String, Integer> daysAhead = new ConcurrentHashMap<>();
    private final List<ChatMessage> acknowledged = new ArrayList<>();
    private static final Comparator<ChatMessage> BY_ID =
            (one, other) -> one.id().compareTo(other.id());

    private ChatConfig config = ChatConfig.DEFAULT;
    private MeshTrio trio;
    private volatile boolean isLogReadable = true;

    @BeforeEach
    void start() {
        trio = new MeshTrio(this::open);
    }

    private void open(Mesh mesh) {
        String node = mesh.self().node();
        chats.put(
                node,
                Chat.open(
                        mesh,
                        knowledgeOf(mesh),
                        directory.resolve(node),
                        config,
                        System::nanoTime,
                        () -> System.currentTimeMillis()
                                + Duration.ofDays(daysAhead.getOrDefault(node, 0))
                                        .toMillis()));
    }

    private ClusterKnowledge knowledgeOf(Mesh mesh) {
        return new ClusterKnowledge() {
            @Override
            public boolean knowsMembers() {
                return isLogReadable && !mesh.peers().isEmpty();
            }

            @Override
            public boolean hasJoined() {
                return isLogReadable;
            }
        };
    }

    @AfterEach
    void close() {
        trio.close();
        chats.values().forEach(Chat::close);
    }

    private Chat.Result post(String node, String text, Chat.Acks acks, Duration timeout) {
        return chats.get(node).post("r", node, text, acks, timeout, new Chat.Origin());
    }

    private int posted(String node, String text) {
        Chat.Result.Posted posted =
                assertInstanceOf(Chat.Result.Posted.class, post(node, text, Chat.Acks.ONE_PEER, PATIENCE));
        acknowledged.add(posted.message());
        return posted.durableOn();
    }

    private List<ChatMessage> history(String node) {
        return chats.get(node).read("r", new Chat.Reading.Last(), 1_000).messages();
    }

    /** Every acknowledged message, in one order, once. */
    private void awaitSameEverywhere() {
        List<ChatMessage> expected = acknowledged.stream()
                .sorted((one, other) -> one.id().compareTo(other.id()))
                .toList();
        NODES.forEach(node -> await(node).until(() -> history(node).equals(expected)));
    }

    private void kill(String node) {
        trio.kill(node);
        chats.remove(node).close();
    }

    @Test
    @DisplayName("what is posted through any node is the same history on all, each message once")
    void allNodesHoldTheSame() {
        for (int i = 0; i < 30; i++) {
            posted(NODES.get(i % 3), "text " + i);
        }
        awaitSameEverywhere();
        assertEquals(
                List.of("r"),
                chats.get("n3").rooms().stream().map(Chat.RoomInfo::room).toList());
        await().until(() -> posted("n1", "more") >= 2);
    }

    @Test
    @DisplayName("both sides of a partition go on, and afterwards hold the union in one order")
    void aPartitionLosesNothing() {
        posted("n1", "before");
        awaitSameEverywhere();
        trio.isolate("n3");
        Chat.Page seen = chats.get("n1").read("r", new Chat.Reading.Last(), 10);
        for (int i = 0; i < 100; i++) {
            posted("n1", "busy " + i);
        }
        assertEquals(1, posted("n3", "quiet"), "it says that it is on one disk only");
        assertEquals(2, history("n3").size());
        trio.heal();
        awaitSameEverywhere();
        posted("n3", "after");
        awaitSameEverywhere();
        ChatPosition position = ChatPosition.parse(seen.position()).orElseThrow();
        List<ChatMessage> later = chats.get("n2")
                .read("r", new Chat.Reading.After(position), 1_000)
                .messages();
        assertEquals(
                102, later.size(), "L15: a position shows what was merged in later, on any node, and nothing twice");
    }

    @Test
    @DisplayName("after kill -9 of a node nothing acknowledged is missing anywhere")
    void aKilledNodeComesBackWithItsHistory() {
        for (int i = 0; i < 20; i++) {
            posted("n2", "text " + i);
        }
        kill("n2");
        posted("n1", "meanwhile");
        trio.start("n2", this::open);
        trio.awaitWhole();
        posted("n2", "back");
        awaitSameEverywhere();
    }

    @Test
    @DisplayName("a node whose disk was wiped gets everything back and names no message as it did before")
    void aWipedNodeGetsEverythingBack() throws IOException {
        for (int i = 0; i < 20; i++) {
            posted("n2", "text " + i);
        }
        awaitSameEverywhere();
        kill("n2");
        wipe(directory.resolve("n2"));
        trio.start("n2", this::open);
        for (int i = 0; i < 20; i++) {
            posted("n2", "again " + i);
        }
        trio.awaitWhole();
        awaitSameEverywhere();
        List<String> ids =
                acknowledged.stream().map(message -> message.id().text()).toList();
        assertEquals(ids.size(), new HashSet<>(ids).size());
    }

    @ParameterizedTest
    @ValueSource(ints = {-365, 51})
    void aNodeThatStartsOnAnotherDateContinuesTheHistory(int days) throws IOException {
        posted("n1", "first day");
        awaitSameEverywhere();
        daysAhead.put("n3", days);
        kill("n3");
        trio.start("n3", this::open);
        posted("n3", "restarted");
        awaitSameEverywhere();

        kill("n3");
        wipe(directory.resolve("n3"));
        trio.start("n3", this::open);
        posted("n3", "wiped");
        awaitSameEverywhere();
        assertEquals("first day", history("n2").getFirst().text());
    }

    @ParameterizedTest
    @ValueSource(ints = {-365, 51})
    @Tag("slow")
    void historiesThatBeganOnDifferentDatesMerge(int days) {
        trio.isolate("n3");
        daysAhead.put("n3", days);
        kill("n3");
        trio.start("n3", this::open);
        posted("n1", "one side");
        posted("n3", "other side");
        trio.heal();
        awaitSameEverywhere();
    }

    @Test
    @Tag("slow")
    void messagesExpireByTheClocksOfAMajority() {
        config = new ChatConfig(
                new RoomRetention(2, Duration.ofDays(90).toMillis(), 1 << 30),
                Duration.ZERO,
                ChatConfig.DEFAULT.tables());
        daysAhead.put("n3", 365);
        kill("n3");
        trio.start("n3", this::open);
        trio.awaitWhole();
        for (int i = 0; i < 3; i++) {
            posted("n1", "text " + i);
        }
        // Only n3 limits the count, so the loss of the first message shows that n3 has applied its limits.
        await().atMost(PATIENCE).until(() -> history("n1").size() < 3);
        assertEquals(acknowledged.subList(1, 3), history("n1"));
        await().atMost(PATIENCE)
                .until(() -> chats.get("n1").health().clockBehind().toDays() >= 364);
        assertEquals(0, chats.get("n3").health().clockBehind().toDays());

        daysAhead.put("n2", 365);
        NODES.forEach(node -> await().atMost(PATIENCE).until(() -> history(node).isEmpty()));

        await().atMost(PATIENCE).until(() -> {
            posted("n1", "from the clock that is now behind");
            return acknowledged.getLast().atMillis()
                    > System.currentTimeMillis() + Duration.ofDays(364).toMillis();
        });
    }

    @Test
    @Tag("slow")
    void theAuthenticatedUserSurvivesARestartAndPositionsBecomeCompact() {
        chats.get("n1").post("r", "ann", "anonymous", Chat.Acks.LOCAL, PATIENCE, new Chat.Origin(""));
        chats.get("n1").post("r", "ann", "signed", Chat.Acks.LOCAL, PATIENCE, new Chat.Origin("bob"));
        await().until(() -> history("n2").size() == 2 && position("n2").startsWith("q"));
        kill("n2");
        trio.start("n2", this::open);

        assertEquals(
                List.of("", "bob"),
                history("n2").stream().map(ChatMessage::authenticatedUser).toList());
    }

    private String position(String node) {
        return chats.get(node).read("r", new Chat.Reading.Last(), 1).position();
    }

    @Test
    void aNodeThatDoesNotKnowTheMembersConfirmsNoMajority() {
        posted("n1", "sets the clock");
        trio.remove("n2");
        isLogReadable = false;

        assertInstanceOf(Chat.Result.Unknown.class, post("n1", "x", Chat.Acks.MAJORITY, Duration.ofMillis(500)));
    }

    @Test
    void aRemovedNodeStampsNothingUntilItHasHeardThePeersClock() {
        posted("n3", "sets the clock");
        awaitSameEverywhere();
        kill("n3");
        trio.remove("n3");
        isLogReadable = false;
        Mesh removed = trio.start("n3", this::open);
        await().until(() -> removed.reachable().size() == 2);
        for (int i = 0; i < 20; i++) {
            posted("n1", "without n3 " + i);
        }

        assertInstanceOf(Chat.Result.NotJoined.class, post("n3", "stale", Chat.Acks.LOCAL, Duration.ofMillis(200)));

        trio.readmit();
        posted("n3", "as a member");
        awaitSameEverywhere();
        assertEquals("as a member", history("n1").getLast().text());
    }

    @Test
    void aMemberThatItsPeersCannotReachTakesMessagesOnceItHasJoined() {
        posted("n3", "sets the clock");
        kill("n3");
        trio.startWithClosedPort("n3", this::open);

        assertInstanceOf(Chat.Result.Posted.class, post("n3", "one way", Chat.Acks.ONE_PEER, Duration.ofSeconds(2)));
        await().until(() -> history("n1").size() == 2);
    }

    @Test
    void aRestartedNodeTakesMessagesWithoutTheLogWhetherItsPeersRespondOrNot() {
        posted("n3", "sets the clock");
        isLogReadable = false;
        kill("n3");
        trio.start("n3", this::open);
        trio.awaitWhole();
        posted("n3", "with peers");
        NODES.forEach(this::kill);
        trio.start("n3", this::open);

        assertEquals(1, posted("n3", "alone"));
    }

    @Test
    @Tag("slow")
    void anEmptyNodeStaysIncompleteAcrossRestartsUntilItHasTheMessagesOfEachMember() throws IOException {
        posted("n1", "everywhere");
        awaitSameEverywhere();
        trio.isolate("n3");
        posted("n3", "only on n3");
        kill("n2");
        wipe(directory.resolve("n2"));
        var incomplete = new ChatStatus(ChatStatus.State.INCOMPLETE, 0, List.of("n3"));

        for (int start = 0; start < 2; start++) {
            trio.start("n2", this::open);
            await().until(chats.get("n2").health()::isReady);
            assertEquals(1, history("n2").size());
            assertEquals(incomplete, chats.get("n2").health().own());
            await().until(() -> chats.get("n1").health().of("n2").equals(incomplete));
            kill("n2");
        }
        trio.start("n2", this::open);
        trio.heal();

        await().until(() -> !new IncompleteMark(directory.resolve("n2")).isSet());
        assertEquals(2, history("n2").size());
    }

    private static void wipe(Path place) throws IOException {
        try (Stream<Path> all = Files.walk(place)) {
            for (Path file : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    private Path journalOf(String node) throws IOException {
        try (Stream<Path> all = Files.list(directory.resolve(node))) {
            return all.filter(file -> file.getFileName().toString().startsWith("journal-"))
                    .max(Comparator.comparing(file -> file.toFile().length()))
                    .orElseThrow();
        }
    }

    @Test
    @DisplayName("the floor rises when all have a message, on all nodes; not above what one lacks")
    @Tag("slow")
    void theFloorRisesByAgreement() {
        config = new ChatConfig(
                new RoomRetention(10, Long.MAX_VALUE / 2, 1 << 30), Duration.ZERO, ChatConfig.DEFAULT.tables());
        for (String node : NODES) {
            kill(node);
            trio.start(node, this::open);
        }
        trio.awaitWhole();
        for (int i = 0; i < 30; i++) {
            posted(NODES.get(i % 3), "text " + i);
        }
        NODES.forEach(node ->
                await().atMost(Duration.ofSeconds(30)).until(() -> history(node).size() == 10));
        List<ChatMessage> kept = history("n1");
        assertEquals(acknowledged.stream().sorted(BY_ID).skip(20).toList(), kept);
        trio.isolate("n3");
        posted("n3", "quiet");
        for (int i = 0; i < 30; i++) {
            posted("n1", "busy " + i);
        }
        await().during(Duration.ofSeconds(2))
                .atMost(Duration.ofSeconds(30))
                .until(() -> history("n1").stream()
                                .filter(message -> message.text().startsWith("busy"))
                                .count()
                        == 30);
        trio.heal();
        NODES.forEach(node ->
                await().atMost(Duration.ofSeconds(30)).until(() -> history(node).size() == 10));
        NODES.forEach(node ->
                assertEquals(0, chats.get(node).rooms().getFirst().dropped(), "nothing came too late for its place"));
    }

    @Test
    @DisplayName(
            "a bit flipped in the middle of the journal costs nothing: what is behind it counts, the hole is refilled")
    void aHoleInTheJournalIsRefilledFromTheOthers() throws IOException {
        for (int i = 0; i < 20; i++) {
            posted("n1", "text " + i);
        }
        awaitSameEverywhere();
        var mark = new IncompleteMark(directory.resolve("n1"));
        await().until(() -> !mark.isSet());
        kill("n1");
        Path journal = journalOf("n1");
        byte[] content = Files.readAllBytes(journal);
        content[content.length / 2] ^= 4;
        Files.write(journal, content);

        trio.start("n1", mesh -> {
            open(mesh);
            assertTrue(mark.isSet(), "the node must not count as a complete copy");
        });
        trio.awaitWhole();
        awaitSameEverywhere();
    }

    @Test
    void aMajorityIsAskedForOnlyWhereItIsWantedAndItsLackIsNoAcknowledgement() {
        await().until(() ->
                post("n1", "x", Chat.Acks.MAJORITY, PATIENCE) instanceof Chat.Result.Posted(var m, int disks, var _)
                        && disks >= 2);
        trio.isolate("n1");
        assertInstanceOf(Chat.Result.Unknown.class, post("n1", "y", Chat.Acks.MAJORITY, Duration.ofMillis(200)));
        Chat.Result.Posted local =
                assertInstanceOf(Chat.Result.Posted.class, post("n1", "z", Chat.Acks.LOCAL, PATIENCE));
        assertEquals(1, local.durableOn());
    }

    @Test
    @DisplayName("between the history and what follows nothing is missing and nothing comes twice")
    void whoFollowsMissesNothing() throws InterruptedException {
        Thread busy = Thread.ofVirtual().start(() -> {
            for (int i = 0; i < 300; i++) {
                chats.get("n1").post("r", "busy", "" + i, Chat.Acks.LOCAL, PATIENCE, new Chat.Origin());
            }
        });
        List<String> seen = new ArrayList<>();
        await().until(() -> history("n1").size() > 20);
        Chat.Follower follower = chats.get("n1").follow("r", Optional.empty(), 10_000, 10_000, new Chat.Origin());
        follower.start().messages().forEach(message -> seen.add(message.text()));
        while (seen.size() < 300) {
            follower.await(PATIENCE)
                    .orElseThrow()
                    .forEach(followed -> seen.add(followed.message().text()));
        }
        busy.join();
        List<String> expected = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            expected.add("" + i);
        }
        assertEquals(expected, seen);
    }

    @Test
    void aRoomBeginsWithItsFirstMessageAndNotWithWhoFollowsIt() throws InterruptedException {
        Chat chat = chats.get("n1");
        Chat.Follower follower = chat.follow("r", Optional.empty(), 50, 50, new Chat.Origin());
        for (int i = 0; i < CountedLimit.ROOMS.max(); i++) {
            chat.follow("looked-at-" + i, Optional.empty(), 50, 50, new Chat.Origin());
        }
        assertInstanceOf(Chat.Result.Posted.class, post("n1", "first", Chat.Acks.LOCAL, PATIENCE));
        List<Chat.Followed> followed = follower.await(PATIENCE).orElseThrow();
        assertEquals("first", followed.getFirst().message().text());
    }

    @Test
    @DisplayName("who posts is told that it is its own; who reads too slowly is told, and costs no more than the bound")
    void whoIsTooSlowIsTold() throws InterruptedException {
        var me = new Chat.Origin();
        Chat.Follower slow = chats.get("n1").follow("r", Optional.empty(), 50, 50, me);
        chats.get("n1").post("r", "me", "mine", Chat.Acks.LOCAL, PATIENCE, me);
        chats.get("n1").post("r", "you", "yours", Chat.Acks.LOCAL, PATIENCE, new Chat.Origin());
        List<Chat.Followed> both = new ArrayList<>();
        while (both.size() < 2) {
            both.addAll(slow.await(PATIENCE).orElseThrow());
        }
        assertEquals(List.of(true, false), both.stream().map(Chat.Followed::own).toList());
        Thread[] writers = new Thread[20];
        for (int w = 0; w < writers.length; w++) {
            writers[w] = Thread.ofVirtual().start(() -> {
                for (int i = 0; i <= Room.FOLLOWED_MAX / 20; i++) {
                    chats.get("n1").post("r", "busy", "x", Chat.Acks.LOCAL, PATIENCE, new Chat.Origin());
                }
            });
        }
        for (Thread writer : writers) {
            writer.join();
        }
        assertTrue(slow.await(PATIENCE).isEmpty());
    }
}
