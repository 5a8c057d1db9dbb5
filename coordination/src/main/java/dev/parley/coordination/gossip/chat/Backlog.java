package dev.parley.coordination.gossip.chat;

import dev.parley.store.chat.Coverage;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiFunction;

/**
 * What this node lacks of one peer's chat. Under constant posting, two histories may never be equal. A pass therefore fixes its target
 * from one inventory, and ends when this node holds that target. Pure, and not thread-safe.
 */
final class Backlog {

    /** Returns the part of a room's coverage that this node has never had. */
    private final BiFunction<String, Coverage, Coverage> lackingHere;

    private final Map<String, Coverage> target = new HashMap<>();

    /** The room after which the inventory of this pass continues; empty once all of its parts have arrived. */
    private Optional<String> nextPartAfter = Optional.of("");

    private long passClock;
    private OptionalLong completeUpTo = OptionalLong.empty();
    private boolean hasContact;
    private long missing;
    private long idleRounds;
    private long unsuspectedRounds;

    Backlog(BiFunction<String, Coverage, Coverage> lackingHere) {
        this.lackingHere = lackingHere;
    }

    /** This node holds everything that the peer held when its clock had this value. */
    void finishPass(long clock) {
        target.clear();
        nextPartAfter = Optional.of("");
        completeUpTo = OptionalLong.of(clock);
        hasContact = true;
        missing = 0;
        idleRounds = 0;
    }

    void add(ChatGossip.Have part) {
        hasContact = true;
        // Messages that the peer has deleted or lost in the meantime will never arrive.
        target.replaceAll(
                (room, wanted) -> part.isAbout(room) ? wanted.minus(wanted.minus(part.coverageOf(room))) : wanted);
        nextPartAfter.filter(after -> part.isAbout(successorOf(after))).ifPresent(after -> {
            passClock = after.isEmpty() ? part.clock() : passClock;
            part.rooms().tailMap(successorOf(after)).forEach((room, held) -> target.put(room, held.coverage()));
            nextPartAfter = Optional.of(part.upTo()).filter(room -> !room.isEmpty());
            idleRounds = 0;
        });
        refresh();
    }

    private static String successorOf(String room) {
        return room + '\0';
    }

    /** Takes the messages that have arrived out of the target. */
    void refresh() {
        target.replaceAll(lackingHere);
        target.values().removeIf(wanted -> wanted.size() == 0);
        long now = target.values().stream().mapToLong(Coverage::size).sum();
        idleRounds = now < missing ? 0 : idleRounds;
        missing = now;
        if (target.isEmpty() && nextPartAfter.isEmpty()) {
            finishPass(passClock);
        }
    }

    /** Rounds stand in for time, so that a pause of this process does not look like a stall. */
    void countRound(boolean isPeerSuspected) {
        idleRounds++;
        unsuspectedRounds = isPeerSuspected ? 0 : unsuspectedRounds + 1;
        refresh();
    }

    /** The peer's clock in the last finished pass. */
    OptionalLong completeUpTo() {
        return completeUpTo;
    }

    boolean hasContact() {
        return hasContact;
    }

    long missing() {
        return missing;
    }

    /** The rounds since the last progress. */
    long idleRounds() {
        return idleRounds;
    }

    /** The most recent idle rounds in which the peer has answered probes. */
    long stalledRounds() {
        return Math.min(idleRounds, unsuspectedRounds);
    }
}
