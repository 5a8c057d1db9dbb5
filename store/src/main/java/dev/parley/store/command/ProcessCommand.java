package dev.parley.store.command;

import dev.parley.store.data.Bounds;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Limits;
import dev.parley.store.data.Malformed;
import dev.parley.store.data.RecordTail;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** About what is to run, and what processes write down for themselves. */
public sealed interface ProcessCommand extends Command.ClientCommand {
    @Override
    default List<KeyRange> writes(Found found) {
        return List.of();
    }

    /** Registers a process: it is placed and started from now on. The same again changes nothing. */
    record PutProcess(String name, ProcessSpecification specification) implements ProcessCommand, Conditional {
        public PutProcess {
            Bounds.name(name);
        }

        @Override
        public int sinceLevel() {
            return RecordTail.level(specification);
        }
    }

    /** Changes the specification of a registered process, except for its kind. The process keeps its records and its state. */
    record UpdateProcess(String name, ProcessSpecification specification) implements ProcessCommand, Conditional {
        public UpdateProcess {
            Bounds.name(name);
        }

        @Override
        public int sinceLevel() {
            return EntryCodec.LEVEL_OF_WORKERS;
        }
    }

    /** Ends a process, with all it wrote down for itself. */
    record DeleteProcess(String name) implements ProcessCommand, Conditional {
        public DeleteProcess {
            Bounds.name(name);
        }

        @Override
        public Space space() {
            return Space.FOR_A_WHILE;
        }
    }

    /** @param node to move to; empty to leave it open, and for other wishes */
    record SteerProcess(String name, Wish wish, String node) implements ProcessCommand, Conditional {
        /** The codes are in the log. */
        public enum Wish {
            STOP(1),
            /** Also what is stopped or has failed. */
            RESTART(2),
            MIGRATE(3);

            private final int code;

            Wish(int code) {
                this.code = code;
            }

            int code() {
                return code;
            }

            static Wish of(int code) {
                for (Wish each : values()) {
                    if (each.code == code) {
                        return each;
                    }
                }
                throw new Malformed("unknown process action " + code);
            }
        }

        public SteerProcess {
            Bounds.name(name);
            Bounds.text("node", node);
        }

        @Override
        public Space space() {
            return Space.NONE;
        }
    }

    /**
     * Writes or takes away one of a process's own records. Needs a fence of that process.
     *
     * @param value empty for a deletion
     * @param onlyAt the modification revision it must have, 0 when it must not exist
     */
    record PutRecord(String name, Key id, Optional<Bytes> value, String contentType, OptionalLong onlyAt)
            implements ProcessCommand {
        public PutRecord {
            Bounds.name(name);
            Bounds.size("id", id.bytes(), Limits.RECORD_ID_BYTES_MAX);
            value.ifPresent(Bounds::value);
            Bounds.text("content type", contentType);
        }

        @Override
        public Space space() {
            return value.isPresent() ? Space.LASTING : Space.FOR_A_WHILE;
        }
    }
}
