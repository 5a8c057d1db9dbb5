package dev.parley.store.command;

import dev.parley.store.data.Bounds;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Limits;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Requests and records the runs of a job, which is a process of the kind {@code cron}. */
public sealed interface JobCommand extends Command.ClientCommand {
    String name();

    @Override
    default List<KeyRange> writes(Found found) {
        return List.of();
    }

    @Override
    default int sinceLevel() {
        return EntryCodec.LEVEL_OF_WORKERS;
    }

    /** Asks for one run outside the schedule. All requests that arrive before the run begins share that run. */
    @StoredAs(230)
    record RequestRun(String name) implements JobCommand {
        public RequestRun {
            Bounds.name(name);
        }
    }

    /** Writes the record of a run, and updates the job's status in the same step. It needs the job's fence. */
    sealed interface RunRecord extends JobCommand {
        Key id();

        Bytes json();

        /** The revision that the record must have, or 0 if it must not exist. */
        long onlyAt();

        /** The write of the record alone. */
        default ProcessCommand.PutRecord put() {
            return new ProcessCommand.PutRecord(
                    name(), id(), Optional.of(json()), "application/json", OptionalLong.of(onlyAt()));
        }
    }

    private static void checkBounds(String name, Key id, Bytes json) {
        Bounds.name(name);
        Bounds.size("id", id.bytes(), Limits.RECORD_ID_BYTES_MAX);
        Bounds.value(json);
    }

    /** Consumes the request for a run, and fails if there is none. */
    @StoredAs(231)
    record ClaimRequestedRun(String name, Key id, Bytes json) implements RunRecord {
        public ClaimRequestedRun {
            checkBounds(name, id, json);
        }

        @Override
        public long onlyAt() {
            return 0;
        }
    }

    /** @param atMillis when the run was due */
    @StoredAs(232)
    record FinishRun(String name, Key id, Bytes json, long onlyAt, long atMillis, boolean succeeded, String result)
            implements RunRecord {
        public FinishRun {
            checkBounds(name, id, json);
            Bounds.text("result", result);
        }
    }
}
