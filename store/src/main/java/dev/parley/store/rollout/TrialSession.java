package dev.parley.store.rollout;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.RecordTail;
import dev.parley.store.data.Tagged;
import java.util.Optional;

/**
 * One process that runs the value of a roll-out. A client name has several sessions if its process was restarted, or if several processes
 * share the name. All times are ages of the cluster's clock, in milliseconds.
 *
 * @param heardAge when the last report arrived that was worth recording
 * @param replacedAge when another session appeared under the same name, unless this one has reported since
 * @param vanished whether the session gave no verdict at the end of a stage, and has reported nothing new since
 * @param firstHealthyAge when the session first reported that it was healthy, moved back by the time that a worker has
 *     {@linkplain ForkedWorkers inherited}; always empty below format level 10
 * @param target the {@linkplain Target#name name} of the session's target; empty unless a node has seen the session read layers
 * @param uses the prefix of the names that the program uses, in the form of {@link Census.Group#part}; empty if it may use all
 * @param parent identifies the process that forked this worker, by its session if it has one; empty for any other process
 * @param isOrderly whether the session has left, and knew that it was not failing
 * @param needsRestart whether the program has reported that it would use some of the value only after a restart
 */
public record TrialSession(
        String id,
        TrialStatus status,
        long begunAge,
        long heardAge,
        Optional<Long> replacedAge,
        boolean vanished,
        Optional<Long> firstHealthyAge,
        String target,
        @Tagged(tag = 1, level = 16) String uses,
        @Tagged(tag = 2, level = 16) String parent,
        @Tagged(tag = 3, level = 16) boolean isOrderly,
        @Tagged(tag = 4, level = 19) boolean needsRestart) {
    // The flags share one stored byte, so a session without firstHealthyAge has the bytes of format level 9.
    private static final int VANISHED = 1;
    private static final int HAS_BEEN_HEALTHY = 2;
    private static final int HAS_TARGET = 4;

    public static TrialSession begin(String id, TrialStatus status, long age) {
        return new TrialSession(
                id, status.stored(), age, age, Optional.empty(), false, Optional.empty(), "", "", "", false, false);
    }

    /** Whether the instance was still healthy when the time of the stage was over. */
    public boolean confirms(long dueAge) {
        return status == TrialStatus.HEALTHY && heardAge >= dueAge;
    }

    /** Whether further reports are expected. */
    public boolean isOpen() {
        return !status.isFinal() && status != TrialStatus.HIDDEN && !vanished;
    }

    /** A report can be overtaken by a later one that went through another node, and then it changes nothing. */
    public TrialSession afterReport(TrialStatus reported, long age) {
        boolean overtaken = status.isFinal()
                || reported == TrialStatus.OFFERED
                || (age < heardAge && status != TrialStatus.OFFERED && !reported.isFinal());
        if (overtaken) {
            return this;
        }
        TrialStatus next = reported.stored();
        // An instance that never reaches a verdict would otherwise hold the stage again after each "continue".
        boolean isStillStuck = vanished && status == TrialStatus.TRYING && next == TrialStatus.TRYING;
        boolean losesTime = reported == TrialStatus.RETRYING || reported == TrialStatus.HIDDEN;
        Optional<Long> healthyAge = losesTime ? Optional.empty() : firstHealthyAge;
        return new TrialSession(
                id,
                next,
                begunAge,
                age,
                Optional.empty(),
                isStillStuck,
                healthyAge,
                target,
                uses,
                parent,
                isOrderly,
                needsRestart);
    }

    public TrialSession withTarget(String name) {
        return new TrialSession(
                id,
                status,
                begunAge,
                heardAge,
                replacedAge,
                vanished,
                firstHealthyAge,
                name,
                uses,
                parent,
                isOrderly,
                needsRestart);
    }

    public TrialSession asReplaced(long age) {
        return status.isFinal() || status == TrialStatus.HIDDEN || replacedAge.isPresent()
                ? this
                : new TrialSession(
                        id,
                        status,
                        begunAge,
                        heardAge,
                        Optional.of(age),
                        vanished,
                        firstHealthyAge,
                        target,
                        uses,
                        parent,
                        isOrderly,
                        needsRestart);
    }

    public TrialSession asVanished() {
        return new TrialSession(
                id,
                status,
                begunAge,
                heardAge,
                replacedAge,
                true,
                firstHealthyAge,
                target,
                uses,
                parent,
                isOrderly,
                needsRestart);
    }

    /** Records the time of the last report if that report was the first healthy one. */
    public TrialSession withFirstHealthyAge() {
        return status == TrialStatus.HEALTHY && firstHealthyAge.isEmpty() ? healthySince(Optional.of(heardAge)) : this;
    }

    TrialSession healthySince(Optional<Long> age) {
        return new TrialSession(
                id,
                status,
                begunAge,
                heardAge,
                replacedAge,
                vanished,
                age,
                target,
                uses,
                parent,
                isOrderly,
                needsRestart);
    }

    /** Adds what a note or a report says about the process. An empty text says nothing, and two prefixes widen to their common one. */
    public TrialSession describedAs(String alsoUses, String forkedBy, boolean endsOrderly, boolean asksForRestart) {
        String widened = uses.isEmpty() || alsoUses.isEmpty() ? uses + alsoUses : commonPrefix(uses, alsoUses);
        return new TrialSession(
                id,
                status,
                begunAge,
                heardAge,
                replacedAge,
                vanished,
                firstHealthyAge,
                target,
                widened,
                parent.isEmpty() ? forkedBy : parent,
                isOrderly || endsOrderly,
                needsRestart || asksForRestart);
    }

    private static String commonPrefix(String one, String other) {
        int length = 0;
        while (length < Math.min(one.length(), other.length())
                && one.codePointAt(length) == other.codePointAt(length)) {
            length = one.offsetByCodePoints(length, 1);
        }
        return one.substring(0, length);
    }

    /** For how long the session is known to have run the value. */
    public long stayMillis() {
        return Math.max(0, heardAge - firstHealthyAge.orElse(heardAge));
    }

    public boolean isWorker() {
        return !parent.isEmpty();
    }

    /** Exit hooks and {@code finally} blocks say goodbye during a crash too. */
    public boolean mayHaveCrashed() {
        return status == TrialStatus.LEFT && !isOrderly;
    }

    public void writeTo(BinaryWriter out) {
        out.text(id).u8(status.ordinal()).i64(begunAge).i64(heardAge).flag(replacedAge.isPresent());
        replacedAge.ifPresent(out::i64);
        int flags = (vanished ? VANISHED : 0)
                | (firstHealthyAge.isPresent() ? HAS_BEEN_HEALTHY : 0)
                | (target.isEmpty() ? 0 : HAS_TARGET);
        RecordTail.Flags.write(out, flags, this);
        firstHealthyAge.ifPresent(out::i64);
        if (!target.isEmpty()) {
            out.text(target);
        }
    }

    public static TrialSession read(BinaryReader in) {
        String id = in.text();
        TrialStatus status = TrialStatus.read(in);
        long begunAge = in.i64();
        long heardAge = in.i64();
        Optional<Long> replacedAge = in.flag() ? Optional.of(in.i64()) : Optional.empty();
        var flags = RecordTail.Flags.read(in, VANISHED | HAS_BEEN_HEALTHY | HAS_TARGET);
        Optional<Long> firstHealthyAge = flags.has(HAS_BEEN_HEALTHY) ? Optional.of(in.i64()) : Optional.empty();
        String target = flags.has(HAS_TARGET) ? in.text() : "";
        return flags.withTail(new TrialSession(
                id,
                status,
                begunAge,
                heardAge,
                replacedAge,
                flags.has(VANISHED),
                firstHealthyAge,
                target,
                "",
                "",
                false,
                false));
    }
}
