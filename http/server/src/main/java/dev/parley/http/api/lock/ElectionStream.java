package dev.parley.http.api.lock;

import dev.parley.http.api.answer.LockAnswers;
import dev.parley.http.api.poll.EventWriter;
import dev.parley.http.message.Answer;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Lock;
import dev.parley.store.data.Lock.Holder;
import dev.parley.store.data.LockName;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Locks;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** Who leads, now and whenever it changes. What changed and changed back between two looks is not shown. */
final class ElectionStream implements Answer.Stream {

    private final Replica replica;
    private final LongSupplier nanos;
    private final BooleanSupplier stopping;
    private final LockName name;
    private Optional<List<Holder>> shown = Optional.empty();
    private long seen;

    ElectionStream(Replica replica, LongSupplier nanos, BooleanSupplier stopping, LockName name) {
        this.replica = replica;
        this.nanos = nanos;
        this.stopping = stopping;
        this.name = name;
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
        EventWriter writer = new EventWriter(out, nanos);
        KeyRange grants = KeyRange.prefix(name.prefix());
        while (!stopping.getAsBoolean()) {
            show(writer);
            Replica.Change change = replica.awaitFirstChange(Keyspace.LOCK, grants, seen, EventWriter.SLICE);
            seen = Math.max(seen, change.unchangedUpTo());
        }
        writer.closing();
    }

    private void show(EventWriter writer) throws IOException {
        boolean silent = writer.isSilent();
        Optional<StateView> newest = replica.view();
        if (newest.isPresent()) {
            try (StateView view = newest.get()) {
                seen = Math.max(seen, view.position().revision());
                silent &= !look(view, writer);
            }
        }
        if (silent) {
            writer.event(
                    "bookmark",
                    Long.toString(seen),
                    json -> json.object().name("revision").number(seen).end());
        }
        writer.flushOrKeepAlive();
    }

    /** @return whether there was something new to tell */
    private boolean look(StateView view, EventWriter writer) throws IOException {
        long revision = view.position().revision();
        List<Holder> now = Locks.holders(view, name, revision);
        if (shown.isPresent() && shown.get().equals(now)) {
            return false;
        }
        shown = Optional.of(now);
        writer.event("", Long.toString(revision), json -> {
            json.object().name("revision").number(revision);
            ElectionResource.leader(json, view, name, now.stream().findFirst());
            LockAnswers.waiting(
                    json, name.kind(), Locks.find(view, name).map(Lock::waiters).orElse(List.of()));
            json.end();
        });
        return true;
    }

    @Override
    public void close() {}
}
