package dev.parley.store.command;

import dev.parley.store.data.Bounds;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Limits;
import dev.parley.store.data.Malformed;
import dev.parley.store.data.RecordTail;
import dev.parley.store.data.Tagged;
import dev.parley.store.rollout.InstanceReport;
import dev.parley.store.rollout.RolloutPlan;
import dev.parley.store.rollout.TrialStatus;
import java.util.List;

/** About changes of the configuration that reach the clients in stages. */
public sealed interface RolloutCommand extends Command.ClientCommand {

    @Override
    default List<KeyRange> writes(Found found) {
        return List.of();
    }

    @Override
    default int sinceLevel() {
        return EntryCodec.LEVEL_OF_ROLLOUTS;
    }

    /** Proposes changes as any other, which the members' acks do not put into force but begin to roll out. */
    @StoredAs(140)
    record ProposeRollout(ConfigCommand.Propose proposal, RolloutPlan plan) implements RolloutCommand {
        @Override
        public Precondition precondition() {
            return proposal.precondition();
        }

        @Override
        public int sinceLevel() {
            return Math.max(
                    plan.healthQuery().isPresent() ? EntryCodec.LEVEL_OF_TRIALS : EntryCodec.LEVEL_OF_ROLLOUTS,
                    proposal.sinceLevel());
        }
    }

    /** What somebody wants a roll-out to do. */
    enum Wish {
        PAUSE(1),
        CONTINUE(2),
        /** Everybody gets the new value, whatever stages are left. */
        FINISH(3),
        /** Everybody gets the former value. */
        ABORT(4);

        private final int code;

        Wish(int code) {
            this.code = code;
        }

        int code() {
            return code;
        }

        static Wish ofCode(int code) {
            for (Wish wish : values()) {
                if (wish.code == code) {
                    return wish;
                }
            }
            throw new Malformed("unknown roll-out action " + code);
        }
    }

    /** Has effect on one that is running or paused. @param reason for the history; may be empty */
    @StoredAs(141)
    record SteerRollout(long rollout, Wish wish, String reason) implements RolloutCommand {
        public SteerRollout {
            Bounds.notNegative("rollout", rollout);
            Bounds.text("reason", reason);
        }

        @Override
        public Space space() {
            return Space.FOR_A_WHILE;
        }
    }

    /**
     * Clients were shown a new value. Each is counted once.
     *
     * @param since revision that gave it to them
     * @param clients their names, at most {@link Limits#LABELS_MAX}
     */
    @StoredAs(142)
    record NoteReaders(long rollout, long since, List<String> clients) implements RolloutCommand {
        public NoteReaders {
            Bounds.notNegative("rollout", rollout);
            Bounds.notNegative("since", since);
            clients = Bounds.list("clients", clients, Limits.LABELS_MAX);
            clients.forEach(Bounds::name);
        }

        @Override
        public Space space() {
            return Space.NONE;
        }
    }

    /**
     * As {@link NoteReaders}, for clients that have promised to keep reporting.
     *
     * @param sessions one for each of the {@code clients}
     */
    @StoredAs(143)
    record NoteSessions(
            long rollout,
            long since,
            List<String> clients,
            List<String> sessions,
            @Tagged(tag = 1, level = 16) String uses)
            implements RolloutCommand {
        public NoteSessions {
            Bounds.notNegative("rollout", rollout);
            Bounds.notNegative("since", since);
            clients = Bounds.list("clients", clients, Limits.LABELS_MAX);
            Bounds.text("uses", uses);
            sessions = List.copyOf(sessions);
            Bounds.within("number of sessions", sessions.size(), clients.size(), clients.size());
            clients.forEach(Bounds::name);
            sessions.forEach(Bounds::name);
        }

        @Override
        public int sinceLevel() {
            return Math.max(EntryCodec.LEVEL_OF_TRIALS, RecordTail.level(this));
        }

        @Override
        public Space space() {
            return Space.NONE;
        }
    }

    /**
     * An instance reports how it is doing with the value of a roll-out. Applying a report twice is harmless.
     *
     * @param since the revision that gave the client the value
     * @param age of the cluster's clock when the report arrived, so that a delay on the way to the log cannot make it look fresh
     * @param ownLayers see {@link dev.parley.store.view.ConfigAck}
     */
    @StoredAs(144)
    record ReportTrial(
            long rollout,
            long since,
            String client,
            String session,
            TrialStatus status,
            String reason,
            long age,
            @Tagged(tag = 1, level = 16) boolean isOrderly,

            @Tagged(tag = 2, level = EntryCodec.LEVEL_OF_SHARES)
            List<String> ownLayers)
            implements RolloutCommand {
        public ReportTrial {
            Bounds.notNegative("rollout", rollout);
            Bounds.notNegative("since", since);
            Bounds.notNegative("age", age);
            Bounds.name(client);
            Bounds.name(session);
            Bounds.text("reason", reason);
            ownLayers = Bounds.list("own layers", ownLayers, Limits.LABELS_MAX);
        }

        public ReportTrial(
                long rollout, long since, String client, String session, TrialStatus status, String reason, long age) {
            this(rollout, since, client, session, status, reason, age, false, List.of());
        }

        @Override
        public int sinceLevel() {
            return Math.max(EntryCodec.LEVEL_OF_TRIALS, RecordTail.level(this));
        }

        @Override
        public Space space() {
            return Space.NONE;
        }
    }

    /**
     * Nodes have sent a roll-out's value to instances that read layers, or have found that the value no longer reaches them.
     *
     * @param target the {@linkplain dev.parley.store.rollout.Target#name name} of their target
     * @param sessions one for each of the {@code clients}; empty for a client that reports only once
     */
    @StoredAs(166)
    record NoteInstances(
            long rollout,
            long since,
            String target,
            TrialStatus status,
            List<String> clients,
            List<String> sessions,
            @Tagged(tag = 1, level = 16) String uses)
            implements RolloutCommand {
        public NoteInstances {
            Bounds.notNegative("rollout", rollout);
            Bounds.notNegative("since", since);
            Bounds.text("target", target);
            clients = Bounds.list("clients", clients, Limits.LABELS_MAX);
            Bounds.text("uses", uses);
            sessions = List.copyOf(sessions);
            Bounds.within("number of sessions", sessions.size(), clients.size(), clients.size());
            clients.forEach(Bounds::name);
            sessions.stream().filter(session -> !session.isEmpty()).forEach(Bounds::name);
        }

        @Override
        public int sinceLevel() {
            return Math.max(EntryCodec.LEVEL_OF_TARGETS, RecordTail.level(this));
        }

        @Override
        public Space space() {
            return Space.NONE;
        }
    }

    /** Records the news in one poll of an instance. Applying a report twice is harmless. */
    @StoredAs(167)
    record ReportInstance(InstanceReport report) implements RolloutCommand {
        @Override
        public int sinceLevel() {
            boolean needsRestart =
                    report.trials().stream().anyMatch(trial -> trial.status() == TrialStatus.NEEDS_RESTART);
            return Math.max(
                    needsRestart ? EntryCodec.LEVEL_OF_RESTARTS : EntryCodec.LEVEL_OF_TARGETS,
                    RecordTail.level(report));
        }

        @Override
        public Space space() {
            return Space.NONE;
        }
    }

    /** An instance is about to get its first values. It becomes a canary if the roll-out is still waiting for a start in its target. */
    @StoredAs(175)
    record NoteStart(long rollout, String client, List<String> labels, String session, String target, String uses)
            implements RolloutCommand {
        public NoteStart {
            Bounds.notNegative("rollout", rollout);
            Bounds.name(client);
            labels = Bounds.list("labels", labels, Limits.LABELS_MAX);
            Bounds.name(session);
            Bounds.text("target", target);
            Bounds.text("uses", uses);
        }

        @Override
        public int sinceLevel() {
            return EntryCodec.LEVEL_OF_RESTARTS;
        }

        @Override
        public Space space() {
            return Space.NONE;
        }
    }

    /** Continues a roll-out, and accepts that the named targets get its value without a canary. */
    @StoredAs(168)
    record AcceptUntried(long rollout, List<String> targets, String reason) implements RolloutCommand {
        public AcceptUntried {
            Bounds.notNegative("rollout", rollout);
            targets = Bounds.list("untried targets", targets, Limits.LABELS_MAX);
            targets.forEach(name -> Bounds.text("target", name));
            Bounds.text("reason", reason);
        }

        @Override
        public int sinceLevel() {
            return EntryCodec.LEVEL_OF_TARGETS;
        }

        @Override
        public Space space() {
            return Space.FOR_A_WHILE;
        }
    }
}
