package dev.parley.store.command;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bounds;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Limits;
import dev.parley.store.data.RecordTail;
import dev.parley.store.data.Tagged;
import dev.parley.store.rollout.RolloutPlan;
import java.util.List;
import java.util.Optional;

/** About the configuration that the members agree on. */
public sealed interface ConfigCommand extends Command.ClientCommand {
    @Override
    default List<KeyRange> writes(Found found) {
        return List.of();
    }

    /**
     * Proposes changes of the configuration, all or none. The proposer has judged them and found them good.
     *
     * @param changes of different paths, at least one
     * @param precondition on the only path; {@link Precondition#NONE} when there are several
     * @param timeoutMillis after which the proposer means to give up
     */
    record Propose(
            List<ConfigChange> changes, Quorum quorum, Precondition precondition, String comment, long timeoutMillis)
            implements ConfigCommand {
        /** How many acks of the voters it takes. */
        public sealed interface Quorum {
            int of(int voters);

            record Majority() implements Quorum {
                @Override
                public int of(int voters) {
                    return voters / 2 + 1;
                }
            }

            record All() implements Quorum {
                @Override
                public int of(int voters) {
                    return voters;
                }
            }

            /** @param votes at least 1; more than there are voters is refused */
            record Exactly(int votes) implements Quorum {
                @Override
                public int of(int voters) {
                    return votes;
                }
            }
        }

        public Propose {
            changes = Bounds.list("changes", changes, Limits.CHANGES_PER_PROPOSAL_MAX);
            checkChanges(changes, precondition);
            Bounds.text("comment", comment);
            Bounds.notNegative("timeout", timeoutMillis);
            if (quorum instanceof Quorum.Exactly(int votes) && votes < 1) {
                throw new IllegalArgumentException("a quorum requires at least one vote");
            }
        }

        public List<Key> paths() {
            return changes.stream().map(ConfigChange::path).toList();
        }

        @Override
        public int sinceLevel() {
            return changes.size() > Limits.CHANGES_PER_SMALL_PROPOSAL_MAX
                    ? EntryCodec.LEVEL_OF_APP_CONFIG
                    : EntryCodec.LOWEST_LEVEL;
        }
    }

    /**
     * A proposal that is refused if parts of the configuration have changed, when it is made and again when it is committed.
     *
     * @param plan of a roll-out; empty for a release
     */
    record ProposeIfUnchanged(Propose proposal, Optional<RolloutPlan> plan, UnchangedSince unchanged)
            implements ConfigCommand {
        @Override
        public Precondition precondition() {
            return proposal.precondition();
        }

        @Override
        public int sinceLevel() {
            return plan.flatMap(RolloutPlan::healthQuery).isPresent()
                    ? EntryCodec.LEVEL_OF_TRIALS
                    : EntryCodec.LEVEL_OF_APP_CONFIG;
        }
    }

    /**
     * A proposal that names the revision of its check. It is refused if what the proposer checked has changed.
     *
     * @param plan of a roll-out; empty for a release
     * @param unchanged the client's own condition
     */
    record ProposeChecked(
            Propose proposal, Optional<RolloutPlan> plan, Optional<UnchangedSince> unchanged, long checkedRevision)
            implements ConfigCommand {
        public ProposeChecked {
            Bounds.notNegative("revision", checkedRevision);
        }

        @Override
        public Precondition precondition() {
            return proposal.precondition();
        }

        @Override
        public int sinceLevel() {
            return EntryCodec.LEVEL_OF_APPLICATION_SCHEMAS;
        }
    }

    /**
     * A release that passes protections and freezes if its author has the incident permission. The proposer has verified that each path gets
     * the stable value that it had at the restored revision, and that each layer from which the release deletes had entries then.
     */
    record ProposeRollback(ProposeChecked release, long restoredRevision) implements ConfigCommand {
        public ProposeRollback {
            if (release.plan().isPresent() || restoredRevision < 1) {
                throw new IllegalArgumentException("a rollback needs a revision, and cannot have stages");
            }
        }

        @Override
        public Precondition precondition() {
            return release.precondition();
        }

        @Override
        public int sinceLevel() {
            return EntryCodec.LEVEL_OF_PLANS;
        }
    }

    /** Stands for a request that found nothing to change, so that its idempotency key is recorded. It makes no revision. */
    record KeepConfig() implements ConfigCommand {
        @Override
        public int sinceLevel() {
            return EntryCodec.LEVEL_OF_SERIAL_CHANGES;
        }

        @Override
        public Space space() {
            return Space.FOR_A_WHILE;
        }
    }

    /** One path of a proposal. @param json the new value, empty when the path is to be deleted */
    record ConfigChange(Key path, Optional<Bytes> json) {
        public ConfigChange {
            json.ifPresent(Bounds::value);
        }

        /** Keeps only the path, and whether the change deletes it. */
        public ConfigChange withoutValue() {
            return new ConfigChange(path, json.map(value -> Bytes.EMPTY));
        }

        public void writeTo(BinaryWriter out) {
            out.key(path).flag(json.isPresent());
            json.ifPresent(out::longBytes);
        }

        public static ConfigChange read(BinaryReader in) {
            return new ConfigChange(
                    in.key(), in.flag() ? Optional.of(in.longBytes(Limits.VALUE_BYTES_MAX)) : Optional.empty());
        }
    }

    /** What the node that sends it thinks of a proposal; its first vote counts. */
    record CastVote(long proposal, boolean ack, String reason) implements ConfigCommand {
        public CastVote {
            Bounds.notNegative("proposal", proposal);
            Bounds.text("reason", reason);
        }

        @Override
        public Space space() {
            return Space.NONE;
        }
    }

    /** Ends a proposal that is still pending. */
    record AbortProposal(long proposal) implements ConfigCommand {
        public AbortProposal {
            Bounds.notNegative("proposal", proposal);
        }

        @Override
        public Space space() {
            return Space.NONE;
        }
    }

    /**
     * Attaches a schema to all paths with a prefix.
     *
     * @param judgedRevision the configuration was judged by it as of this revision; 0 to attach it in any case
     */
    record PutSchema(Key prefix, Bytes json, long judgedRevision) implements ConfigCommand, Conditional {
        public PutSchema {
            Bounds.value(json);
        }
    }

    record DeleteSchema(Key prefix) implements ConfigCommand, Conditional {
        @Override
        public Space space() {
            return Space.FOR_A_WHILE;
        }
    }

    /**
     * What a client says of a part of the configuration.
     *
     * @param client a name
     * @param revision that it runs, or refused; not above the newest
     * @param reason of a refusal; may be empty
     * @param ownLayers see {@link dev.parley.store.view.ConfigAck}
     */
    record ReportConfig(
            String client,
            ConfigScope scope,
            long revision,
            boolean applied,
            String reason,

            @Tagged(tag = 1, level = EntryCodec.LEVEL_OF_SHARES)
            List<String> ownLayers)
            implements ConfigCommand {
        public ReportConfig {
            Bounds.name(client);
            Bounds.notNegative("revision", revision);
            Bounds.text("reason", reason);
            ownLayers = Bounds.list("own layers", ownLayers, Limits.LABELS_MAX);
        }

        public ReportConfig(String client, ConfigScope scope, long revision, boolean applied, String reason) {
            this(client, scope, revision, applied, reason, List.of());
        }

        @Override
        public int sinceLevel() {
            return RecordTail.level(this);
        }
    }

    /** Different paths, at least one, and together no more than one value may be. */
    private static void checkChanges(List<ConfigChange> changes, Command.Precondition precondition) {
        long paths = changes.stream().map(ConfigChange::path).distinct().count();
        long bytes = changes.stream()
                .mapToLong(change -> change.json().map(Bytes::size).orElse(0))
                .sum();
        if (changes.isEmpty() || paths < changes.size() || bytes > Limits.VALUE_BYTES_MAX) {
            throw new IllegalArgumentException(changes.size() + " changes to " + paths + " paths with a total of "
                    + bytes + " bytes are not a valid proposal");
        }
        if (changes.size() > 1 && !precondition.equals(Command.Precondition.NONE)) {
            throw new IllegalArgumentException("a precondition requires a change to a single path");
        }
    }
}
