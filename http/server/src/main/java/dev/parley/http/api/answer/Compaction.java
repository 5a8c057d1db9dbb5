package dev.parley.http.api.answer;

import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;

/** Answers about revisions that are compacted or do not exist yet. */
public final class Compaction {
    private Compaction() {}

    /** The revision is older than the history. @param field the parameter or header that named it */
    public static Problem problem(String field, long compactedRevision) {
        return Problem.of(
                        ProblemType.COMPACTED,
                        field,
                        "The requested revision has been compacted. The history begins at revision " + compactedRevision
                                + ".")
                .with("compacted_revision", compactedRevision);
    }

    /** The revision does not exist yet. @param newest that exists */
    public static Problem ahead(String field, long newest) {
        return Problem.of(
                        ProblemType.REVISION_ABOVE_NEWEST,
                        field,
                        "The requested revision does not exist yet. The current revision is " + newest + ".")
                .with("revision", newest);
    }

    static JsonWriter answer(long compactedRevision) {
        JsonWriter json = new JsonWriter(64);
        return json.object()
                .name("compacted_revision")
                .number(compactedRevision)
                .end();
    }
}
