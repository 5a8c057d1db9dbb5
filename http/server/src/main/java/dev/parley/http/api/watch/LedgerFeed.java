package dev.parley.http.api.watch;

import dev.parley.http.api.answer.LedgerJson;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.message.JsonWriter;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.storage.StateView;
import dev.parley.store.turns.Turns;
import dev.parley.store.view.Ledgers;
import dev.parley.store.view.Ledgers.Kept;
import dev.parley.store.watch.WatchCursor.Step;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;

/** The entries of a ledger, or of one key in it, one a message; ids and places are sequences. */
public final class LedgerFeed implements WatchFeed {
    private record EventId(String ledger, long sequence, boolean base64) {}

    private final String ledger;
    private final Optional<Key> key;
    private final boolean base64;
    private long next;
    private long readRevision;
    private long foundRevision;

    /**
     * @param from the first sequence wanted, which may be to come; absent: what is appended from now on
     * @param read a state to begin with, closed by the caller
     */
    public LedgerFeed(String ledger, Optional<Key> key, boolean base64, Optional<Long> from, OpenRead read) {
        this.ledger = ledger;
        this.key = key;
        this.base64 = base64;
        long last = Ledgers.count(read.view(), ledger, read.revision());
        next = Math.max(1, from.orElse(last + 1));
        readRevision = next > last
                ? read.revision()
                : Ledgers.entry(read.view(), ledger, next - 1, read.revision())
                        .map(Kept::revision)
                        .orElse(0L);
    }

    @Override
    public Keyspace keyspace() {
        return Keyspace.LEDGER;
    }

    @Override
    public KeyRange range() {
        return Ledgers.range(ledger);
    }

    @Override
    public long readRevision() {
        return readRevision;
    }

    @Override
    public void skip(long unchangedUpTo) {
        readRevision = Math.max(readRevision, unchangedUpTo);
    }

    @Override
    public Step step(StateView view) {
        long revision = view.position().revision();
        Optional<Kept> found = first(view, revision);
        if (found.isEmpty()) {
            next = Math.max(next, Ledgers.count(view, ledger, revision) + 1);
            skip(revision);
            return new Step.AtEnd();
        }
        next = found.get().entry().sequence() + 1;
        foundRevision = found.get().revision(); // a watcher that waits must not keep the entry
        skip(foundRevision);
        return new Step.Changed(foundRevision, List.of(Ledgers.key(ledger, next - 1)));
    }

    private Optional<Kept> first(StateView view, long revision) {
        Kept[] first = new Kept[1];
        if (key.isPresent()) {
            Ledgers.visit(view, ledger, key.get(), next - 1, revision, kept -> {
                first[0] = kept;
                return false;
            });
        } else {
            first[0] = Ledgers.entry(view, ledger, next, revision).orElse(null);
        }
        return Optional.ofNullable(first[0]);
    }

    @Override
    public long next() {
        return next;
    }

    @Override
    public long newestId(StateView view) {
        return Ledgers.count(view, ledger, view.position().revision());
    }

    @Override
    public void write(JsonWriter json, OutputStream out, EventOutput output) throws IOException {
        json.name("revision").number(foundRevision).name("events").array();
        var id = new EventId(ledger, next - 1, base64);
        // Compaction removes no entry of a ledger.
        output.write(json, out, new EventOutput.Source(Optional.of(id), Long.MAX_VALUE, this::render));
        json.endArray();
    }

    private EventSegment render(StateView view) {
        Kept kept = Turns.exempt(() ->
                        Ledgers.entry(view, ledger, next - 1, view.position().revision()))
                .orElseThrow();
        JsonWriter json = new JsonWriter(512).object().name("type").text("append");
        LedgerJson.fields(json, kept, base64);
        return new EventSegment(json.end().toBytes(), EventSegment.END);
    }

    @Override
    public void writePlace(JsonWriter json) {
        json.name("revision").number(readRevision).name("sequence").number(next - 1);
    }
}
