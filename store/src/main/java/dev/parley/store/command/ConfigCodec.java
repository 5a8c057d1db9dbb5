package dev.parley.store.command;

import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.ConfigCommand.Propose;
import dev.parley.store.command.ConfigCommand.Propose.Quorum;
import dev.parley.store.command.Outcome.ConfigDone;
import dev.parley.store.command.Outcome.ConfigRefused;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Limits;
import dev.parley.store.data.Malformed;
import dev.parley.store.data.RecordTail;
import dev.parley.store.rollout.RolloutPlan;
import java.util.Optional;

/** Commands about the configuration and their outcomes as bytes. Kinds 65 to 79 are theirs, in either. */
final class ConfigCodec {
    static final int LAST_KIND = 79;

    private static final int PROPOSE = 65;
    private static final int CAST_VOTE = 66;
    private static final int ABORT_PROPOSAL = 67;
    private static final int PUT_SCHEMA = 68;
    private static final int DELETE_SCHEMA = 69;
    private static final int REPORT_CONFIG = 70;
    private static final int PROPOSE_IF_UNCHANGED = 71;
    private static final int PROPOSE_CHECKED = 72;
    private static final int PROPOSE_ROLLBACK = 73;
    private static final int KEEP_CONFIG = 74;

    private static final int PROPOSED = 65;
    private static final int SCHEMA_STORED = 66;
    private static final int PATH_CONFLICT = 67;
    private static final int QUORUM_IMPOSSIBLE = 68;
    private static final int SCHEMA_UNKNOWN = 69;
    private static final int CONFIG_REPORTED = 70;

    private static final int MAJORITY = 1;
    private static final int ALL = 2;
    private static final int EXACTLY = 3;

    private ConfigCodec() {}

    static void write(BinaryWriter out, ConfigCommand command) {
        switch (command) {
            case Propose propose -> writeProposal(out.u8(PROPOSE), propose);
            case ConfigCommand.ProposeIfUnchanged propose -> {
                writeProposal(out.u8(PROPOSE_IF_UNCHANGED), propose.proposal());
                out.flag(propose.plan().isPresent());
                propose.plan().ifPresent(plan -> plan.writeTo(out));
                propose.unchanged().writeTo(out);
            }
            case ConfigCommand.ProposeChecked propose -> writeChecked(out.u8(PROPOSE_CHECKED), propose);
            case ConfigCommand.ProposeRollback rollback -> {
                writeChecked(out.u8(PROPOSE_ROLLBACK), rollback.release());
                out.i64(rollback.restoredRevision());
            }
            case ConfigCommand.KeepConfig keep -> out.u8(KEEP_CONFIG);
            case ConfigCommand.CastVote vote ->
                out.u8(CAST_VOTE).i64(vote.proposal()).flag(vote.ack()).text(vote.reason());
            case ConfigCommand.AbortProposal abort -> out.u8(ABORT_PROPOSAL).i64(abort.proposal());
            case ConfigCommand.PutSchema put ->
                out.u8(PUT_SCHEMA).key(put.prefix()).longBytes(put.json()).i64(put.judgedRevision());
            case ConfigCommand.DeleteSchema delete -> out.u8(DELETE_SCHEMA).key(delete.prefix());
            case ConfigCommand.ReportConfig report -> {
                report.scope().writeTo(out.u8(REPORT_CONFIG).text(report.client()));
                out.i64(report.revision()).flag(report.applied()).text(report.reason());
                RecordTail.write(out, report);
            }
        }
    }

    static ConfigCommand readCommand(int kind, BinaryReader in) {
        return switch (kind) {
            case PROPOSE -> readProposal(in);
            case PROPOSE_IF_UNCHANGED ->
                new ConfigCommand.ProposeIfUnchanged(
                        readProposal(in),
                        in.flag() ? Optional.of(RolloutPlan.read(in)) : Optional.empty(),
                        UnchangedSince.read(in));
            case PROPOSE_CHECKED -> readChecked(in);
            case PROPOSE_ROLLBACK -> new ConfigCommand.ProposeRollback(readChecked(in), in.i64());
            case KEEP_CONFIG -> new ConfigCommand.KeepConfig();
            case CAST_VOTE -> new ConfigCommand.CastVote(in.i64(), in.flag(), in.text());
            case ABORT_PROPOSAL -> new ConfigCommand.AbortProposal(in.i64());
            case PUT_SCHEMA -> new ConfigCommand.PutSchema(in.key(), in.longBytes(Limits.VALUE_BYTES_MAX), in.i64());
            case DELETE_SCHEMA -> new ConfigCommand.DeleteSchema(in.key());
            case REPORT_CONFIG ->
                RecordTail.read(
                        in,
                        new ConfigCommand.ReportConfig(
                                in.text(), ConfigScope.read(in), in.i64(), in.flag(), in.text()));
            default -> throw new Malformed("unknown command type " + kind);
        };
    }

    private static void writeChecked(BinaryWriter out, ConfigCommand.ProposeChecked propose) {
        writeProposal(out, propose.proposal());
        out.flag(propose.plan().isPresent());
        propose.plan().ifPresent(plan -> plan.writeTo(out));
        out.flag(propose.unchanged().isPresent());
        propose.unchanged().ifPresent(unchanged -> unchanged.writeTo(out));
        out.i64(propose.checkedRevision());
    }

    private static ConfigCommand.ProposeChecked readChecked(BinaryReader in) {
        return new ConfigCommand.ProposeChecked(
                readProposal(in),
                in.flag() ? Optional.of(RolloutPlan.read(in)) : Optional.empty(),
                in.flag() ? Optional.of(UnchangedSince.read(in)) : Optional.empty(),
                in.i64());
    }

    private static void writeProposal(BinaryWriter out, Propose propose) {
        out.i32(propose.changes().size());
        propose.changes().forEach(change -> change.writeTo(out));
        writeQuorum(out, propose.quorum());
        PartCodec.writePrecondition(out, propose.precondition());
        out.text(propose.comment()).i64(propose.timeoutMillis());
    }

    private static Propose readProposal(BinaryReader in) {
        return new Propose(
                in.list(Limits.CHANGES_PER_PROPOSAL_MAX, () -> ConfigChange.read(in)),
                readQuorum(in),
                PartCodec.readPrecondition(in),
                in.text(),
                in.i64());
    }

    private static void writeQuorum(BinaryWriter out, Quorum quorum) {
        switch (quorum) {
            case Quorum.Majority majority -> out.u8(MAJORITY);
            case Quorum.All all -> out.u8(ALL);
            case Quorum.Exactly(int votes) -> out.u8(EXACTLY).i32(votes);
        }
    }

    private static Quorum readQuorum(BinaryReader in) {
        int kind = in.u8();
        return switch (kind) {
            case MAJORITY -> new Quorum.Majority();
            case ALL -> new Quorum.All();
            case EXACTLY -> new Quorum.Exactly(in.i32());
            default -> throw new Malformed("unknown quorum type " + kind);
        };
    }

    static void write(BinaryWriter out, ConfigDone done) {
        switch (done) {
            case Outcome.Proposed proposed -> out.u8(PROPOSED).i64(proposed.proposal());
            case Outcome.SchemaStored stored ->
                out.u8(SCHEMA_STORED).i64(stored.revision()).flag(stored.created());
            case Outcome.ConfigReported reported ->
                out.u8(CONFIG_REPORTED).i64(reported.revision()).flag(reported.created());
        }
    }

    static void write(BinaryWriter out, ConfigRefused refused) {
        switch (refused) {
            case Outcome.PathConflict conflict ->
                out.u8(PATH_CONFLICT).key(conflict.path()).key(conflict.other());
            case Outcome.QuorumImpossible impossible ->
                out.u8(QUORUM_IMPOSSIBLE).i32(impossible.required()).i32(impossible.voters());
            case Outcome.SchemaUnknown unknown -> out.u8(SCHEMA_UNKNOWN).key(unknown.prefix());
        }
    }

    static Outcome readOutcome(int kind, BinaryReader in) {
        return switch (kind) {
            case PROPOSED -> new Outcome.Proposed(in.i64());
            case SCHEMA_STORED -> new Outcome.SchemaStored(in.i64(), in.flag());
            case PATH_CONFLICT -> new Outcome.PathConflict(in.key(), in.key());
            case QUORUM_IMPOSSIBLE -> new Outcome.QuorumImpossible(in.i32(), in.i32());
            case CONFIG_REPORTED -> new Outcome.ConfigReported(in.i64(), in.flag());
            case SCHEMA_UNKNOWN -> new Outcome.SchemaUnknown(in.key());
            default -> throw new Malformed("unknown outcome type " + kind);
        };
    }
}
