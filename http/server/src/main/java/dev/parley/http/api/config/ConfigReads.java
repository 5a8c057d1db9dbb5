package dev.parley.http.api.config;

import dev.parley.coordination.config.read.LayerReader;
import dev.parley.http.api.answer.Compaction;
import dev.parley.http.api.read.ClientReplica;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.message.Answer;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.config.ArchivedConfig;
import dev.parley.store.replica.Replica;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Reads the configuration at past revisions, including those that are compacted and only the archive still has. */
public final class ConfigReads {
    private ConfigReads() {}

    /**
     * Opens the state that a request asks for, and answers from it. The archive holds stable values, so a client that names itself cannot
     * read what it saw at a compacted revision.
     *
     * @param replica as the client sees it
     */
    public static Answer answer(ReadLevel level, Replica replica, Function<OpenRead, Answer> reader) {
        if (level.revision().isEmpty() || replica instanceof ClientReplica) {
            try (OpenRead read = level.open(replica)) {
                return reader.apply(read);
            }
        }
        long revision = level.revision().get();
        long revisionMin = level.stale() ? Math.max(level.revisionMin(), revision) : level.revisionMin();
        try (OpenRead newest =
                new ReadLevel(level.stale(), revisionMin, Optional.empty(), level.timeout()).open(replica)) {
            if (revision > newest.revision()) {
                throw Compaction.ahead("revision", newest.revision());
            }
            return at(newest, "revision", revision, reader);
        }
    }

    /**
     * Reads the stable configuration at a revision.
     *
     * @param field the parameter or JSON pointer that named the revision
     * @throws Problem if the revision does not exist yet, or the reader needs a version that is no longer kept
     */
    public static <T> T at(OpenRead newest, String field, long revision, Function<OpenRead, T> reader) {
        if (revision > newest.revision()) {
            throw newest.mark(Compaction.ahead(field, newest.revision()));
        }
        try {
            return reader.apply(newest.at(revision, newest.configAt(revision)));
        } catch (ArchivedConfig.VersionGone gone) {
            throw newest.mark(Compaction.problem(field, gone.readableSince()));
        }
    }

    /** Runs a {@link LayerReader} on the read. */
    static <T> T bounded(OpenRead read, Supplier<T> reader) {
        try {
            return reader.get();
        } catch (LayerReader.TooLarge tooLarge) {
            throw read.mark(Problem.of(
                    ProblemType.ANSWER_TOO_LARGE,
                    "prefix",
                    "The selected entries exceed " + LayerReader.BYTES_MAX
                            + " bytes. Use a longer prefix to select fewer entries."));
        }
    }
}
