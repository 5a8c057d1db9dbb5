package dev.parley.http.node;

import dev.parley.coordination.gossip.PeerIdentity;
import dev.parley.coordination.zookeeper.recipe.AnnouncedMember;
import dev.parley.http.node.directory.NodeIdentity;
import dev.parley.http.node.peer.PeerClient;
import dev.parley.http.node.runtime.StartFailure;
import dev.parley.http.node.runtime.StopSignal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * One name is one live node. Before a node follows the log it looks whether another process is announced under its name. One that
 * answers at its address is alive, and this node is refused. One that does not answer may be this node's own former process,
 * which was killed and whose session has not ended yet: its incarnation is in the identity directory.
 */
final class NameClaim {
    private static final Duration LOOK_EVERY = Duration.ofMillis(200);

    /** What a dead node's session may last longer than this node's own. */
    private static final Duration RESERVE = Duration.ofSeconds(3);

    private final PeerIdentity self;
    private final NodeIdentity identity;
    private final PeerClient client;
    private final Supplier<Optional<List<AnnouncedMember>>> announced;
    private final LongSupplier nanos;

    /**
     * @param announced who is there at the moment of the question; empty when ZooKeeper does not answer
     * @param nanos a monotonic clock
     */
    NameClaim(
            PeerIdentity self,
            NodeIdentity identity,
            PeerClient client,
            Supplier<Optional<List<AnnouncedMember>>> announced,
            LongSupplier nanos) {
        this.self = self;
        this.identity = identity;
        this.client = client;
        this.announced = announced;
        this.nanos = nanos;
    }

    /**
     * Waits until the name is free.
     *
     * @param session how long a node may be silent before it is gone
     * @param waiting told what for, in words
     * @return false when the node stops
     * @throws StartFailure when another live node has the name
     */
    boolean await(Duration session, Consumer<String> waiting, StopSignal pause) {
        long deadline = nanos.getAsLong() + session.plus(RESERVE).toNanos();
        do {
            Optional<List<AnnouncedMember>> now = announced.get();
            Optional<AnnouncedMember> other = now.flatMap(this::stranger);
            if (now.isPresent() && other.isEmpty()) {
                identity.rememberIncarnation(self.incarnation().toString());
                return true;
            }
            if (other.isPresent()) {
                if (nanos.getAsLong() - deadline >= 0) {
                    throw refusal(other.get());
                }
                waiting.accept("another node named " + self.node() + " was running at "
                        + other.get().url() + ", and its session has not expired yet");
            }
        } while (pause.of(LOOK_EVERY));
        return false;
    }

    /** Somebody under this node's name who is not known to be dead. @throws StartFailure when one is alive */
    private Optional<AnnouncedMember> stranger(List<AnnouncedMember> present) {
        List<AnnouncedMember> namesakes = present.stream()
                .filter(member -> member.node().equals(self.node()) && !member.leaving())
                .filter(member -> !member.incarnation().equals(self.incarnation()))
                .toList();
        for (AnnouncedMember member : namesakes) {
            if (isAlive(client, member)) {
                throw refusal(member);
            }
        }
        return namesakes.stream().filter(member -> !isFormerSelf(member)).findFirst();
    }

    /** This node itself may answer there. */
    static boolean isAlive(PeerClient client, AnnouncedMember member) {
        return switch (client.get(member.url(), PeerClient.Question.JOIN)) {
            case PeerClient.Reply.Answer(var content) ->
                content.path("incarnation")
                        .asString("")
                        .equals(member.incarnation().toString());
            case PeerClient.Reply.Forbidden() -> false;
            case PeerClient.Reply.Nothing nothing -> false;
        };
    }

    /** The release before this one did not write its incarnation down; then it counts that this directory followed a log. */
    private boolean isFormerSelf(AnnouncedMember member) {
        return identity.knownIncarnations()
                .map(former -> former.contains(member.incarnation().toString()))
                .orElseGet(() -> identity.knownLog().isPresent());
    }

    private static StartFailure refusal(AnnouncedMember other) {
        return new StartFailure(
                inUse(other) + "; give this node a different name with --id, and its own --data directory");
    }

    /** For a node that has to give way. */
    static String inUse(AnnouncedMember other) {
        return other.node() + " is already running at " + other.url() + ", and node names must be unique in a cluster";
    }
}
