package dev.parley.coordination.config.rollout;

import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Rights;
import dev.parley.store.access.Verb;
import dev.parley.store.command.ConfigScope;
import dev.parley.store.config.ArchivedHistory;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Lazy;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Access;
import dev.parley.store.view.ConfigAck;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Decides which reasons of clients' reports a caller sees, by the rule of {@link OwnLayers}. An instance serves one request. */
public final class AckReasons {
    private record Reported(ConfigScope scope, long revision) {}

    private final Predicate<Need> may;
    private final StateView view;
    private final Supplier<Rights> rights;

    /** A fleet rejects the same change many times. */
    private final Map<Reported, Boolean> writesChange = new HashMap<>();

    public AckReasons(String user, Predicate<Need> may, StateView view) {
        this.may = may;
        this.view = view;
        this.rights = new Lazy<>(() -> Access.rights(view, user, view.position().revision()));
    }

    /** @param ack one that the caller may see */
    public boolean isVisible(ConfigAck ack) {
        return OwnLayers.mayRead(may, ack.ownLayers())
                || writesChange.computeIfAbsent(new Reported(ack.scope(), ack.revision()), this::mayWriteChange);
    }

    /** A report does not name the change that it rejects, so that is taken to be the last one in its scope before its revision. */
    private boolean mayWriteChange(Reported reported) {
        KeyRange scope = reported.scope().range();
        if (may.test(Need.of(Verb.WRITE, AccessKind.CONFIG, scope))) {
            return true;
        }
        List<Key> changed = new ArrayList<>();
        if (writesWithin(scope)) {
            ArchivedHistory.visit(view, scope, reported.revision() + 1, items -> {
                items.forEach(item -> changed.add(item.path()));
                return false;
            });
        }
        return !changed.isEmpty() && RolloutAccess.mayWrite(may, changed);
    }

    /** Spares the teams that only read a shared layer the search in its history. */
    private boolean writesWithin(KeyRange scope) {
        return rights.get().permissions().stream()
                .anyMatch(own -> own.verb() == Verb.WRITE
                        && own.kind() == AccessKind.CONFIG
                        && own.range().overlaps(scope));
    }
}
