package dev.parley.consistency.workload;

import static dev.parley.consistency.workload.ProbeRequest.delete;
import static dev.parley.consistency.workload.ProbeRequest.get;
import static dev.parley.consistency.workload.ProbeRequest.post;
import static dev.parley.consistency.workload.ProbeRequest.put;
import static dev.parley.consistency.workload.ProbeSession.column;

import dev.parley.consistency.checker.Rule;
import dev.parley.consistency.client.EventStream;
import dev.parley.consistency.client.LiveStream;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Probes of groups, channels and chat rooms. Most need two nodes that reach each other, and so run after the last fault. */
final class GossipProbes {
    static final List<PromiseProbe> ALL = List.of(
            betweenPeers("moving-member", GossipProbes::movingMember),
            betweenPeers("broadcast", GossipProbes::broadcast),
            betweenPeers("channel-order", GossipProbes::channelOrder),
            betweenPeers("deleted-topics", GossipProbes::deletedTopics),
            betweenPeers("chat-reply", GossipProbes::reply),
            betweenPeers("durable-message", GossipProbes::durable),
            PromiseProbe.always("majority-acks", GossipProbes::majorityAcks));

    private static final int MESSAGES = 20;

    /** These probes run once, so each repeats its own races. */
    private static final int MOVES = 24;

    /** The messages of all rounds fit on one page of a room. */
    private static final int ROUNDS = 10;

    private GossipProbes() {}

    /** A node is ready before it has reconnected to its peers, and a broadcast in between is lost. */
    private static PromiseProbe betweenPeers(String name, Consumer<ProbeSession> script) {
        return PromiseProbe.afterFaults(name, probe -> {
            awaitContact(probe, probe.own(), probe.other(), "/v1/groups/" + probe.name() + "-there");
            awaitContact(probe, probe.other(), probe.own(), "/v1/groups/" + probe.name() + "-back");
            script.accept(probe);
        });
    }

    private static void awaitContact(ProbeSession probe, NodeClient from, NodeClient to, String group) {
        probe.removeAtEnd(group + "/members/m");
        probe.succeed(from, put(group + "/members/m?ttl=10m", "0"));
        probe.expectEventually(
                Rule.WRONG_GROUP_EVENTS,
                "The node " + to.name() + " did not list a member of " + from.name(),
                () -> hasMembers(to, group));
    }

    private static Optional<Boolean> hasMembers(NodeClient node, String group) {
        return Optional.of(node.send("GET", group))
                .filter(Reply::success)
                .map(reply -> !reply.member("members").items().isEmpty());
    }

    private static String group(ProbeSession probe) {
        return "/v1/groups/" + probe.name();
    }

    private static String channel(ProbeSession probe) {
        return messagesOf(probe, "/v1/channels/");
    }

    private static String room(ProbeSession probe) {
        return messagesOf(probe, "/v1/chat/rooms/");
    }

    private static String messagesOf(ProbeSession probe, String collection) {
        probe.removeAtEnd(collection + probe.name());
        return collection + probe.name() + "/messages";
    }

    private static List<String> events(LiveStream stream) {
        return stream.messages().stream().map(EventStream.Message::name).toList();
    }

    private static void awaitEvents(ProbeSession probe, LiveStream stream, int count) {
        probe.expectEventually(
                Rule.WRONG_GROUP_EVENTS,
                "The group's stream did not deliver event number " + count,
                () -> Optional.of(events(stream).size() >= count));
    }

    /** One member renews through both nodes with other data. The other members leave through a node that has hardly heard of them. */
    private static void movingMember(ProbeSession probe) {
        String members = group(probe) + "/members/";
        probe.removeAtEnd(members + "moving");
        LiveStream stream = probe.stream(group(probe) + "/events");
        probe.write(put(members + "moving?ttl=10m", "0"));
        awaitEvents(probe, stream, 1);
        for (int renewal = 1; renewal <= MOVES; renewal++) {
            probe.succeed(
                    renewal % 2 == 0 ? probe.own() : probe.other(),
                    put(members + "moving?ttl=10m", Integer.toString(renewal)));
            LockSupport.parkNanos(Duration.ofMillis(probe.random().nextInt(20)).toNanos());
        }
        probe.succeed(probe.other(), delete(members + "moving"));
        awaitEvents(probe, stream, 2);
        probe.write(post(group(probe) + ":broadcast", "{'data':1}"));
        awaitEvents(probe, stream, 3);
        probe.expect(
                Rule.WRONG_GROUP_EVENTS,
                "The events of a member that moved",
                List.of("joined", "left", "message"),
                events(stream));
        for (int number = 0; number < MOVES; number++) {
            String brief = members + "brief-" + number;
            probe.removeAtEnd(brief);
            probe.write(put(brief + "?ttl=10m", "0"));
            probe.succeed(probe.other(), delete(brief));
        }
        probe.expectEventually(
                Rule.ENDLESS_MEMBER,
                "After the members had left through another node, their own node listed one",
                () -> hasMembers(probe.own(), group(probe)).map(has -> !has));
    }

    private static void broadcast(ProbeSession probe) {
        List<LiveStream> streams =
                List.of(probe.stream(group(probe) + "/events"), probe.stream(group(probe) + "/events"));
        probe.write(post(group(probe) + ":broadcast", "{'data':1}"));
        probe.succeed(probe.other(), post(group(probe) + ":broadcast", "{'data':2}"));
        for (LiveStream stream : streams) {
            awaitEvents(probe, stream, 2);
            probe.expect(
                    Rule.WRONG_GROUP_EVENTS,
                    "The broadcasts in a stream",
                    List.of(1, 2),
                    stream.messages().stream()
                            .map(message -> message.data().get("data").text())
                            .sorted()
                            .toList());
        }
    }

    /** Waits until the other node lists a message, and returns that field of all messages. */
    private static List<String> arrived(ProbeSession probe, String messages, String field, String last) {
        probe.expectEventually(
                Rule.MISSED_MESSAGE,
                "Another node did not list message " + last + " of " + messages,
                probe.shows(messages, listing -> column(listing.get("messages"), field)
                        .contains(last)));
        return column(probe.read(messages).member("messages"), field);
    }

    private static void channelOrder(ProbeSession probe) {
        String channel = channel(probe);
        List<Integer> published = IntStream.rangeClosed(1, MESSAGES).boxed().toList();
        published.forEach(number -> probe.write(post(channel, "{'data':" + number + "}")));
        probe.expect(
                Rule.MESSAGE_ORDER,
                "One publisher's messages at another node",
                published,
                arrived(probe, channel, "data", Integer.toString(MESSAGES)));
    }

    private static void deletedTopics(ProbeSession probe) {
        deleteTopic(probe, channel(probe), "data");
        deleteTopic(probe, room(probe), "text");
    }

    private static void deleteTopic(ProbeSession probe, String messages, String field) {
        probe.write(post(messages, "{'" + field + "':'old'}"));
        arrived(probe, messages, field, "old");
        probe.write(delete(messages.replace("/messages", "")));
        probe.write(post(messages, "{'" + field + "':'new'}"));
        probe.expect(
                Rule.UNDELETED_MESSAGE,
                "The messages of " + messages,
                List.of("new"),
                arrived(probe, messages, field, "new"));
    }

    /** Each reply follows its author's read at once, before anything but the messages themselves can have advanced that node's counter. */
    private static void reply(ProbeSession probe) {
        String room = room(probe);
        Map<String, List<String>> seenBefore = new LinkedHashMap<>();
        for (int round = 0; round < ROUNDS; round++) {
            for (int question = 0; question < 3; question++) {
                probe.write(post(room, "{'text':'question " + round + "." + question + "'}"));
            }
            String reply = "reply " + round;
            seenBefore.put(reply, column(probe.read(room).member("messages"), "text"));
            probe.succeed(probe.other(), post(room, "{'text':'" + reply + "'}"));
        }
        List<String> listed = column(probe.read(room).member("messages"), "text");
        seenBefore.forEach((reply, seen) -> probe.expect(
                Rule.MESSAGE_ORDER,
                "The messages that the author of " + reply + " had read, and that do not precede it",
                List.of(),
                seen.stream()
                        .filter(text -> listed.indexOf(text) > listed.indexOf(reply))
                        .toList()));
    }

    private static int members(ProbeSession probe) {
        return probe.write(get("/v1/members?all=true&consistency=stale"))
                .member("members")
                .items()
                .size();
    }

    /** On three nodes, acks=majority differs from the default only at a cut-off node, so this probe also runs during faults. */
    private static void majorityAcks(ProbeSession probe) {
        // The chat may not know yet of a node that has just joined.
        int required = Math.min(members(probe), 3) / 2 + 1;
        Reply reply = probe.write(post(room(probe) + "?acks=majority&timeout=2s", "{'text':'1'}"));
        long durable = reply.member("durable_on").asLong(0);
        probe.expect(
                Rule.TOO_FEW_COPIES,
                "The durable_on of a message with acks=majority",
                Math.max(required, durable),
                durable);
    }

    private static void durable(ProbeSession probe) {
        int members = members(probe);
        String room = room(probe);
        for (int number = 0; number < MESSAGES; number++) {
            long durable = probe.write(post(room + "?acks=majority", "{'text':'" + number + "'}"))
                    .member("durable_on")
                    .asLong(0);
            probe.expect(
                    Rule.TOO_FEW_COPIES,
                    "The durable_on of a message with acks=majority",
                    Math.max(members / 2 + 1, durable),
                    durable);
            if (durable >= members) {
                List<String> listed = column(probe.read(room).member("messages"), "text");
                probe.expect(
                        Rule.TOO_FEW_COPIES,
                        "Whether a node lists a message that is durable on all nodes",
                        true,
                        listed.contains(Integer.toString(number)));
            }
        }
    }
}
