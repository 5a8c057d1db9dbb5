package dev.parley.store.rollout;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LeaseId;
import dev.parley.store.data.Limits;
import dev.parley.store.data.MapView;
import dev.parley.store.data.Version;
import dev.parley.store.data.Version.Live;
import dev.parley.store.data.Version.Tombstone;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * What roll-outs did to a path since its stable value changed for everybody alike, as it stands in {@link Keyspace#CONFIG_TRAIL}. With the
 * stable value it tells what each client sees, and since which revision.
 *
 * @param adopted the roll-out whose value is the stable one; its clients had that value earlier than the others
 * @param takenBack roll-outs that ended otherwise, oldest first
 * @param running at most one changes a path at a time
 */
public record PathTrail(Optional<Passage> adopted, List<TakenBack> takenBack, Optional<Running> running) {
    public static final PathTrail NONE = new PathTrail(Optional.empty(), List.of(), Optional.empty());

    /** A stage that has begun. @param revision that began it */
    public record Step(long revision, Audience audience) {}

    /** What of a roll-out decides who has its value. @param steps in their order */
    public record Passage(long rollout, List<Step> steps) {
        public Passage {
            steps = List.copyOf(steps);
        }

        /** The revision at which the stages alone gave the client the new value; empty when none has. */
        public Optional<Long> since(ConfigClient client) {
            return steps.stream()
                    .filter(step -> step.audience().includes(rollout, client))
                    .findFirst()
                    .map(Step::revision);
        }

        /** As {@link #since(ConfigClient)}, corrected by the cluster's {@link Pick} as of a revision. */
        public Optional<Long> since(MapView view, ConfigClient client, long revision) {
            Pick pick = Pick.of(view, rollout, client.name());
            Optional<Long> picked = Optional.of(pick.revision()).filter(since -> since > 0 && since <= revision);
            for (int stage = 0; stage < steps.size(); stage++) {
                Step step = steps.get(stage);
                if (pick.skips(stage) || !step.audience().includes(rollout, client)) {
                    continue;
                }
                long since = stage == 0 && step.audience().percent() < Audience.EVERYBODY
                        ? FirstDraw.revision(view, rollout, step.revision())
                        : step.revision();
                if (since <= Math.max(revision, step.revision())) {
                    return Optional.of(Math.min(since, picked.orElse(Long.MAX_VALUE)));
                }
            }
            return picked;
        }

        public Passage with(Step next) {
            List<Step> more = new ArrayList<>(steps);
            more.add(next);
            return new Passage(rollout, more);
        }

        private void writeTo(BinaryWriter out) {
            out.i64(rollout).i32(steps.size());
            for (Step step : steps) {
                step.audience().writeTo(out.i64(step.revision()));
            }
        }

        private static Passage read(BinaryReader in) {
            return new Passage(in.i64(), in.list(Limits.STAGES_MAX, () -> new Step(in.i64(), Audience.read(in))));
        }
    }

    /** @param revision that gave the clients their former value back */
    public record TakenBack(Passage passage, long revision) {}

    /** @param entry what the path is to become, as it will stand in {@link Keyspace#CONFIG}; empty when it is to be deleted */
    public record Running(Passage passage, Optional<Bytes> entry) {
        private Version version(Optional<Version> former, long since) {
            if (entry.isEmpty()) {
                return new Tombstone(since);
            }
            return former.isPresent() && former.get() instanceof Live live
                    ? new Live(live.createRevision(), since, live.version() + 1, LeaseId.NONE, "", entry.get())
                    : new Live(since, since, 1, LeaseId.NONE, "", entry.get());
        }
    }

    public PathTrail {
        takenBack = List.copyOf(takenBack);
    }

    /**
     * What the client sees of the path. The version's revision is the last one at which that changed.
     *
     * @param sinceOf gives the revision at which a roll-out reached the client, if it did
     * @param stable what those see who name no client
     */
    public Optional<Version> seenBy(Function<Passage, Optional<Long>> sinceOf, Optional<Version> stable) {
        Optional<Version> seen =
                adopted.flatMap(sinceOf).map(since -> hadSince(stable, since)).or(() -> stable);
        for (TakenBack former : takenBack) {
            if (sinceOf.apply(former.passage()).isPresent()) {
                seen = Optional.of(givenBack(seen, former.revision()));
            }
        }
        Optional<Version> before = seen;
        return running.flatMap(run -> sinceOf.apply(run.passage()).map(since -> run.version(before, since)))
                .or(() -> before);
    }

    private static Version hadSince(Optional<Version> stable, long since) {
        return stable.isPresent() && stable.get() instanceof Live live
                ? new Live(
                        live.version() == 1 ? since : live.createRevision(),
                        since,
                        live.version(),
                        live.lease(),
                        live.contentType(),
                        live.value())
                : new Tombstone(since);
    }

    private static Version givenBack(Optional<Version> former, long revision) {
        return former.isPresent() && former.get() instanceof Live live
                ? new Live(
                        live.createRevision(), revision, live.version(), live.lease(), live.contentType(), live.value())
                : new Tombstone(revision);
    }

    // -- how it goes on -------------------------------------------------------------------------------------------

    public PathTrail begin(Running begun) {
        return new PathTrail(adopted, takenBack, Optional.of(begun));
    }

    public PathTrail next(Step step) {
        return begin(new Running(
                running.orElseThrow().passage().with(step), running.get().entry()));
    }

    /** The new value becomes the stable one. */
    public PathTrail adopt() {
        return new PathTrail(running.map(Running::passage), List.of(), Optional.empty());
    }

    public PathTrail takeBack(long revision) {
        List<TakenBack> more = new ArrayList<>(takenBack);
        more.add(new TakenBack(running.orElseThrow().passage(), revision));
        return new PathTrail(adopted, more, Optional.empty());
    }

    // -- as bytes -------------------------------------------------------------------------------------------------

    public Bytes encode() {
        BinaryWriter out = new BinaryWriter(128).flag(adopted.isPresent());
        adopted.ifPresent(passage -> passage.writeTo(out));
        out.i32(takenBack.size());
        takenBack.forEach(former -> former.passage().writeTo(out.i64(former.revision())));
        out.flag(running.isPresent());
        running.ifPresent(run -> {
            run.passage().writeTo(out);
            out.flag(run.entry().isPresent());
            run.entry().ifPresent(out::longBytes);
        });
        return out.toBytes();
    }

    /** @throws dev.parley.store.data.Malformed when the version is none of {@link Keyspace#CONFIG_TRAIL} */
    public static PathTrail of(Live version) {
        BinaryReader in = new BinaryReader(version.value());
        return new PathTrail(
                in.flag() ? Optional.of(Passage.read(in)) : Optional.empty(),
                in.list(Limits.TAKEN_BACK_MAX, () -> {
                    long revision = in.i64();
                    return new TakenBack(Passage.read(in), revision);
                }),
                in.flag() ? Optional.of(new Running(Passage.read(in), readEntry(in))) : Optional.empty());
    }

    private static Optional<Bytes> readEntry(BinaryReader in) {
        return in.flag() ? Optional.of(in.longBytes(Limits.CONFIG_ENTRY_BYTES_MAX)) : Optional.empty();
    }
}
