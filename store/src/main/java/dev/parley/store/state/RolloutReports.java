package dev.parley.store.state;

import dev.parley.store.canary.AckBlame;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.RolloutCommand.NoteReaders;
import dev.parley.store.data.Keyspace;
import dev.parley.store.rollout.ConfigClient;
import dev.parley.store.rollout.RolloutPlan.Threshold;
import dev.parley.store.view.ConfigAck;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.Rollout.Begun;
import dev.parley.store.view.Rollout.State;
import dev.parley.store.view.RolloutPart;
import dev.parley.store.view.Rollouts;
import dev.parley.store.view.Rollouts.Reader;
import dev.parley.store.view.Rollouts.Said;
import dev.parley.store.view.Rollouts.Tally;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Counts which clients have the new value of a roll-out and what they report of it, and stops it in the entry that has too many reject it. A
 * client may report before its reading is known here, so whatever comes second counts.
 */
final class RolloutReports {
    private RolloutReports() {}

    static Outcome note(BatchContext run, NoteReaders note) {
        Optional<Rollout> rollout = Rollouts.findLazily(run.map(), note.rollout());
        for (String client : note.clients()) {
            if (Rollouts.reader(run.map(), note.rollout(), client).isEmpty()) {
                rollout.ifPresent(found -> countIfUnderWay(run, found, client, note.since()));
            }
        }
        return new Outcome.Acknowledged();
    }

    /** Looks at what a client has just reported. */
    static void reported(BatchContext run, ConfigAck ack) {
        for (long id : Rollouts.underWay(run.map())) {
            Rollout rollout = Rollouts.findLazily(run.map(), id).orElseThrow();
            if (rollout.touches(ack.scope())) {
                since(run, rollout, ack)
                        .filter(since -> ack.revision() >= since)
                        .ifPresent(since -> count(run, rollout, ack.client(), since));
            }
        }
    }

    /**
     * Since when the client has the new value. If its read has not been noted yet, its name may tell; otherwise the report counts when the
     * note arrives. Below level 9, naming the revision of a stage was enough, although an outsider sees that number too, as the store's.
     * In a roll-out with targets, only the note proves that the client's values have changed, for as long as notes are recorded.
     */
    private static Optional<Long> since(BatchContext run, Rollout rollout, ConfigAck ack) {
        Optional<Long> noted =
                Rollouts.reader(run.map(), rollout.id(), ack.client()).map(Reader::since);
        if (Rollouts.hasTargets(run.map(), rollout.id())
                && !Rollouts.tally(run.map(), rollout.id()).isFull()) {
            return noted;
        }
        return noted.or(() ->
                        rollout.passage().since(run.map(), new ConfigClient(ack.client(), List.of()), run.revision()))
                .or(() -> rollout.begun().stream()
                        .map(Begun::revision)
                        .filter(revision -> !run.hasTrials() && revision == ack.revision())
                        .findFirst());
    }

    /** @param earlier may be outdated, because another client of the same command can stop the roll-out */
    static void countIfUnderWay(BatchContext run, Rollout earlier, String client, long since) {
        Rollout rollout = Rollouts.refresh(run.map(), earlier);
        if (rollout.isUnderWay()) {
            count(run, rollout, client, since);
        }
    }

    /** Counts the acks of a client. For a client with sessions, only a rejection matters. */
    private static void count(BatchContext run, Rollout rollout, String client, long since) {
        List<ConfigAck> acks = acksOf(run, rollout, client, since);
        Reader known = Rollouts.reader(run.map(), rollout.id(), client).orElse(new Reader(client, since, Said.NOTHING));
        Optional<ConfigAck> rejection = acks.stream()
                .filter(ack -> !ack.applied() && !isSpared(run, rollout, known, ack))
                .findFirst();
        if (known.sessions().isEmpty() || rejection.isPresent()) {
            Reader reader =
                    known.sessions().isEmpty() ? known.saying(acks.isEmpty() ? Said.NOTHING : Said.APPLIED) : known;
            put(
                    run,
                    rollout,
                    rejection
                            .map(ack -> reader.asRejected(ack.reason(), ack.ownLayers()))
                            .orElse(reader));
        }
    }

    private static boolean isSpared(BatchContext run, Rollout rollout, Reader reader, ConfigAck rejection) {
        return Rollouts.hasTargets(run.map(), rollout.id())
                && AckBlame.spares(run.map(), run.revision(), rollout.id(), reader, rejection);
    }

    /** Stores a client unless the roll-out counts no further ones, and stops the roll-out if too many have rejected it. */
    static void put(BatchContext run, Rollout rollout, Reader reader) {
        boolean rejects = reader.said() == Said.REJECTED;
        boolean isBeyondLimit = !Rollouts.hasRoomFor(run.map(), rollout.id(), reader.name())
                && Rollouts.reader(run.map(), rollout.id(), reader.name()).isEmpty();
        if (isBeyondLimit && !(rejects && countsLateRejections(run, rollout))) {
            return;
        }
        Tally tally = Rollouts.putReader(run.map(), rollout.id(), reader);
        if (rejects && rollout.plan().rejected().isReachedBy(tally.rejected(), tally.readers() - tally.left())) {
            String reason = reader.name() + " rejected it" + (reader.reason().isEmpty() ? "" : ": " + reader.reason());
            if (!reader.ownLayers().isEmpty()) {
                RolloutPart.QUOTED_LAYERS.write(run.map(), rollout.id(), out -> out.texts(reader.ownLayers()));
            }
            RolloutHandler.takeBack(run, rollout, State.STOPPED, reason);
        }
    }

    /**
     * A number of rejections must stop a roll-out however large the fleet is, and that number bounds the additional records. A percentage
     * stays with the clients that are counted, because adding only those that reject would distort it.
     */
    private static boolean countsLateRejections(BatchContext run, Rollout rollout) {
        Threshold threshold = rollout.plan().rejected();
        return run.formatLevel() >= EntryCodec.LEVEL_OF_LATE_REJECTIONS
                && threshold.amount() > 0
                && !threshold.ofHundred();
    }

    /** What the client said of the paths since it has the new value. */
    private static List<ConfigAck> acksOf(BatchContext run, Rollout rollout, String client, long since) {
        List<ConfigAck> acks = new ArrayList<>();

        run.map().scan(Keyspace.CONFIG_ACK, ConfigAck.keysOf(client), run.revision(), false, (key, live) -> {
            ConfigAck ack = ConfigAck.of(live);
            if (ack.revision() >= since && rollout.touches(ack.scope())) {
                acks.add(ack);
            }
            return true;
        });
        return acks;
    }
}
