package dev.parley.http.api.read;

import dev.parley.coordination.config.read.HistoryRedactor;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.message.Answer;
import dev.parley.http.message.Conditions;
import dev.parley.http.message.Problem;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.data.Version;
import dev.parley.store.storage.StateView;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** A state that a request reads, at one revision. The caller of {@link ReadLevel#open} closes it. */
public final class OpenRead extends StateSnapshot {

    private final long ageMillis;
    private final boolean stale;

    OpenRead(StateView view, long ageMillis, boolean stale) {
        this(view, view, ageMillis, stale, view.position().revision());
    }

    private OpenRead(StateView view, MapView entries, long ageMillis, boolean stale, long revision) {
        super(view, entries, revision);
        this.ageMillis = ageMillis;
        this.stale = stale;
    }

    @Override
    public OpenRead at(long earlier) {
        return at(earlier, view());
    }

    @Override
    public OpenRead at(long earlier, MapView source) {
        return new OpenRead(view(), source, ageMillis, stale, earlier);
    }

    /** This read with its entries passed through a filter. Closing one closes both. */
    public OpenRead through(UnaryOperator<MapView> filter) {
        return at(revision(), filter.apply(entries()));
    }

    /** As {@link HistoryRedactor#redact(StateSnapshot)}. */
    public OpenRead redactedBy(HistoryRedactor redactor) {
        return isHistorical() ? through(entries -> redactor.redact(view(), entries)) : this;
    }

    public Optional<Version.Live> get(Key key) {
        return get(Keyspace.KV, key);
    }

    public void scan(KeyRange range, boolean reverse, MapView.Visitor visitor) {
        scan(Keyspace.KV, range, reverse, visitor);
    }

    public long count(KeyRange range) {
        return range.isEmpty() ? 0 : entries().count(Keyspace.KV, range, revision());
    }

    /**
     * Checks {@code If-Match}. What does not exist is 404 whatever was demanded, RFC 9110 section 13.2.1.
     *
     * @param modRevision of what was found; 0 when there is nothing
     * @throws Problem when the client asked for another state
     */
    public void require(Conditions conditions, long modRevision) {
        if (modRevision > 0 && conditions.failsIfMatch(modRevision)) {
            throw mark(Outcomes.preconditionFailed("If-Match", modRevision));
        }
    }

    /** Adds the headers that say which revision the answer reflects, and how current that was. */
    public Answer mark(Answer answer) {
        return markLevel(answer.revision(revision()));
    }

    /** Adds only the headers that say how current the state was. */
    public Answer markLevel(Answer answer) {
        if (!stale) {
            return answer.header("Parley-Consistency", "linearizable");
        }
        return answer.header("Parley-Consistency", "stale").header("Age", ageMillis / 1_000);
    }

    /** As {@link #mark(Answer)}, for a problem that was found in this state. */
    public Problem mark(Problem problem) {
        Problem marked = problem.header(Answer.REVISION, revision());
        if (!stale) {
            return marked.withHeader("Parley-Consistency", "linearizable");
        }
        return marked.withHeader("Parley-Consistency", "stale").header("Age", ageMillis / 1_000);
    }
}
