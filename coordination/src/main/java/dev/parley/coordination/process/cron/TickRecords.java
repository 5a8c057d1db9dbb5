package dev.parley.coordination.process.cron;

import dev.parley.coordination.process.Assignment;
import dev.parley.coordination.process.Effects;
import dev.parley.coordination.process.Effects.Area;
import dev.parley.coordination.process.Effects.Effect;
import dev.parley.coordination.process.Effects.Stored;
import dev.parley.coordination.process.Effects.Write;
import dev.parley.coordination.process.JobLog;
import dev.parley.store.command.JobCommand;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The records of the ticks. Every write depends on what was there, so a claim is won at most once. One thread. */
final class TickRecords {
    private static final String JSON = "application/json";
    private static final int RECORDS_MAX = 2_000;

    private final Effects effects;
    private final JobLog jobs;
    private final Assignment assignment;

    TickRecords(Effects effects, JobLog jobs, Assignment assignment) {
        this.effects = effects;
        this.jobs = jobs;
        this.assignment = assignment;
    }

    /** A tick with the revision of its record. */
    record Recorded(Tick tick, long revision) {}

    /** What became of a write. */
    sealed interface Written {
        record Yes(Recorded recorded) implements Written {}

        /** Somebody else has written it. */
        record Lost() implements Written {}

        /** Not known, or not now: ask again. */
        record Unclear(String why) implements Written {}
    }

    /** This instance may not write any more. */
    static final class Superseded extends RuntimeException {
        private static final long serialVersionUID = 1;

        Superseded() {
            super("fenced: this instance is no longer allowed to write");
        }
    }

    /** Oldest first. Throws {@link Effects.Unavailable}. */
    List<Recorded> all() {
        return effects.list(Area.RECORDS, Tick.PREFIX, RECORDS_MAX).stream()
                .flatMap(stored -> recorded(stored).stream())
                .toList();
    }

    private static Optional<Recorded> recorded(Stored stored) {
        return Tick.decode(stored.value()).map(tick -> new Recorded(tick, stored.modRevision()));
    }

    /**
     * Writes a tick where it is at a revision, 0 when it must not exist. Asked again after {@link Written.Unclear} with the
     * same tick, it finds its own earlier write.
     */
    Written write(Tick tick, long onlyAt) {
        return switch (submit(tick, onlyAt)) {
            case Effect.Done(long revision) -> new Written.Yes(new Recorded(tick, revision));
            case Effect.Fenced fenced -> throw new Superseded();
            case Effect.Changed(long revision) -> look(tick);
            case Effect.Refused(String reason) -> new Written.Unclear(reason);
            case Effect.Unknown unknown -> new Written.Unclear("the outcome of the write is unknown");
        };
    }

    private Effect submit(Tick tick, long onlyAt) {
        String name = assignment.name();
        Key id = Key.of(tick.key());
        byte[] json = tick.encoded();
        if (tick.state() != Tick.State.CLAIMED) {
            boolean succeeded = tick.state() == Tick.State.DONE;
            return jobs.write(
                    assignment,
                    new JobCommand.FinishRun(
                            name, id, Bytes.wrap(json), onlyAt, tick.at().toEpochMilli(), succeeded, tick.result()));
        }
        return tick.isManual() && tick.attempt() == 1
                ? jobs.write(assignment, new JobCommand.ClaimRequestedRun(name, id, Bytes.wrap(json)))
                : effects.write(new Write(Area.RECORDS, tick.key(), Optional.of(json), JSON, OptionalLong.of(onlyAt)));
    }

    private Written look(Tick tick) {
        try {
            return effects.read(Area.RECORDS, tick.key())
                    .flatMap(TickRecords::recorded)
                    .filter(found -> found.tick().equals(tick))
                    .<Written>map(Written.Yes::new)
                    .orElseGet(Written.Lost::new);
        } catch (Effects.Unavailable later) {
            return new Written.Unclear(later.getMessage());
        }
    }

    /** As far as it goes: what is left is forgotten the next time. */
    void forget(List<Tick> ticks) {
        ticks.forEach(tick ->
                effects.write(new Write(Area.RECORDS, tick.key(), Optional.empty(), JSON, OptionalLong.empty())));
    }
}
