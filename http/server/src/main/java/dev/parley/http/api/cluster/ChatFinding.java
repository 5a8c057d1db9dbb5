package dev.parley.http.api.cluster;

import dev.parley.coordination.gossip.chat.ChatStatus;
import dev.parley.http.message.JsonWriter;
import java.util.Locale;
import java.util.Optional;

/** Describes a node's chat that is not current, in words for an operator. */
record ChatFinding(String what, String remedy) {

    static Optional<ChatFinding> of(ChatStatus status) {
        String peers = status.waitingFor().isEmpty() ? "the other members" : String.join(", ", status.waitingFor());
        String missing = status.missing() == 0 ? "" : " (missing messages: " + status.missing() + ")";
        return switch (status.state()) {
            case CURRENT -> Optional.empty();
            case COPYING ->
                Optional.of(new ChatFinding(
                        "the chat is still being copied from " + peers + missing,
                        "wait for the copy to finish before you replace another node or disk"));
            case INCOMPLETE ->
                Optional.of(
                        new ChatFinding(
                                "the chat could not be copied from " + peers + " yet" + missing,
                                "check that those members run and can reach this node; if one is lost for good, run parley members remove"));
            case STALLED ->
                Optional.of(
                        new ChatFinding(
                                "the chat has stopped replicating from " + peers + missing,
                                "check that those members can reach this node, and that its disk has free space; then see the logs of both sides"));
            case FAILED ->
                Optional.of(
                        new ChatFinding(
                                "the chat history is damaged or cannot be written",
                                "check the node's disk; if the node does not repair its history from the other members, restart it"));
            case UNPURGED ->
                Optional.of(
                        new ChatFinding(
                                "deleted or expired chat messages have not been purged from the disk in time",
                                "see the reason in the node's log; a purge needs free space for a second copy of the chat tables"));
        };
    }

    /** Adds the field {@code chat} to a member, unless that member's chat is current. */
    static void writeStatus(JsonWriter json, ChatStatus status) {
        if (!status.equals(ChatStatus.CURRENT)) {
            json.name("chat").object().name("state").text(status.state().name().toLowerCase(Locale.ROOT));
            json.name("missing").number(status.missing()).name("waiting_for").array();
            status.waitingFor().forEach(json::text);
            json.endArray().end();
        }
    }

    void writeTo(JsonWriter json) {
        json.name("findings").array().object().name("what").text(what);
        json.name("remedy").text(remedy).end().endArray();
    }
}
