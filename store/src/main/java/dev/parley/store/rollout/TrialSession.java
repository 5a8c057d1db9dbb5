package dev.parley.store.rollout;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import java.util.Optional;

/**
 * One process that runs the value of a roll-out. A client name has several sessions if its process was restarted, or if several processes
 * share the name. All times are ages of the cluster's clock, in milliseconds.
 *
 * @param heardAge when the last report arrived that was worth recording
 * @param replacedAge when another session appeared under the same name, unless this one has reported since
 * @param vanished whether the session gave no verdict at the end of a stage, and has reported nothing new since
 */
public record TrialSession(
        String id, TrialStatus status, long begunAge, long heardAge, Optional<Long> replacedAge, boolean vanished) {

    public static TrialSession begin(String id, TrialStatus status, long age) {
        return new TrialSession(id, status, age, age, Optional.empty(), false);
    }

    /** Whether the instance was still healthy when the time of the stage was over. */
    public boolean confirms(long dueAge) {
        return status == TrialStatus.HEALTHY && heardAge >= dueAge;
    }

    /** Whether further reports are expected. */
    public boolean isOpen() {
        return !status.isFinal() && !vanished;
    }

    /** A report can be overtaken by a later one that went through another node, and then it changes nothing. */
    public TrialSession afterReport(TrialStatus reported, long age) {
        boolean overtaken = status.isFinal()
                || reported == TrialStatus.OFFERED
                || (age < heardAge && status != TrialStatus.OFFERED && !reported.isFinal());
        // An instance that never reaches a verdict would otherwise hold the stage again after each "continue".
        boolean isStillStuck = vanished && status == TrialStatus.TRYING && reported == TrialStatus.TRYING;
        return overtaken ? this : new TrialSession(id, reported, begunAge, age, Optional.empty(), isStillStuck);
    }

    public TrialSession asReplaced(long age) {
        return status.isFinal() || replacedAge.isPresent()
                ? this
                : new TrialSession(id, status, begunAge, heardAge, Optional.of(age), vanished);
    }

    public TrialSession asVanished() {
        return new TrialSession(id, status, begunAge, heardAge, replacedAge, true);
    }

    public void writeTo(BinaryWriter out) {
        out.text(id).u8(status.ordinal()).i64(begunAge).i64(heardAge).flag(replacedAge.isPresent());
        replacedAge.ifPresent(out::i64);
        out.flag(vanished);
    }

    public static TrialSession read(BinaryReader in) {
        return new TrialSession(
                in.text(),
                TrialStatus.read(in),
                in.i64(),
                in.i64(),
                in.flag() ? Optional.of(in.i64()) : Optional.empty(),
                in.flag());
    }
}
