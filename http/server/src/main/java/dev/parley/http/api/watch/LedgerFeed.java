package dev.parley.http.api.watch;

import dev.parley.http.api.answer.LedgerJson;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.message.JsonWriter;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Ledgers;
import dev.parley.store.view.Ledgers.Kept;
import dev.parley.store.watch.WatchCursor.Step;
import java.io.IOException;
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
    private Optional<Kept> found = Optional.empty();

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
        found = first(view, revision);
        if (found.isEmpty()) {
            next = Math.max(next, Ledgers.count(view, ledger, revision) + 1);
            skip(revision);
            return new Step.AtEnd();
        }
        next = found.get().entry().sequence() + 1;
        skip(found.get().revision());
        return new Step.Changed(found.get().revision(), List.of(Ledgers.key(ledger, next - 1)));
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
    public void write(JsonWriter json, StateView view, EventOutput output) throws IOException {
        long sequence = next - 1;
        json.name("revision")
                .number(found.orElseThrow().revision())
                .name("events")
                .array();
        Optional<byte[]> small = found.map(this::render).filter(event -> event.length <= EventOutput.PIECE_BYTES);
        found = Optional.empty(); // a watcher that waits keeps nothing
        if (small.isPresent()) {
            json.rendered(small.get());
        } else {
            long newest = view.position().revision();
            output.writeLarge(
                    json,
                    new EventId(ledger, sequence, base64),
                    () -> render(Ledgers.entry(view, ledger, sequence, newest).orElseThrow()));
        }
        json.endArray();
    }

    private byte[] render(Kept kept) {
        JsonWriter json = new JsonWriter(512).object().name("type").text("append");
        LedgerJson.fields(json, kept, base64);
        return json.end().toBytes();
    }

    @Override
    public void writePlace(JsonWriter json) {
        json.name("revision").number(readRevision).name("sequence").number(next - 1);
    }
}
