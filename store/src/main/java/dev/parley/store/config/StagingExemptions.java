package dev.parley.store.config;

import dev.parley.store.command.ProtectedScope;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LayerPath;
import dev.parley.store.data.MapView;
import dev.parley.store.rollout.Census;
import dev.parley.store.rollout.Target;
import dev.parley.store.view.ApplicationSchemas;
import java.util.HashMap;
import java.util.Map;

/** Finds the changes that a protection lets pass without a roll-out, because no running program could be harmed by them. */
public final class StagingExemptions {
    private record Service(ProtectedScope scope, String application) {}

    private final MapView view;
    private final long revision;
    private final Census census;
    private final Map<Service, Boolean> isNewByService = new HashMap<>();

    public StagingExemptions(MapView view, long revision, Census census) {
        this.view = view;
        this.revision = revision;
        this.census = census;
    }

    boolean exempts(ProtectedScope scope, Key path) {
        return isResealed(path)
                || LayerPath.of(path)
                        .filter(parts -> isNew(scope, parts.application()))
                        .isPresent();
    }

    /** A value that has changed since the node compared it would be reverted, and not just sealed again. */
    private boolean isResealed(Key path) {
        return census.onlyReseals()
                && view.liveAt(Keyspace.CONFIG, path, revision)
                        .filter(stored -> stored.modRevision() <= census.resealedAt())
                        .isPresent();
    }

    /** Whether the application has neither values nor instances within the scope. */
    public boolean isNew(ProtectedScope scope, String application) {
        return census.isComplete()
                && !application.equals(Target.SHARED)
                && isNewByService.computeIfAbsent(
                        new Service(scope, application), service -> !hasValues(service) && !hasInstances(service));
    }

    private boolean hasValues(Service service) {
        boolean[] found = {false};
        KeyRange paths = KeyRange.prefix(Bytes.utf8(service.application() + "/"));
        view.scan(Keyspace.CONFIG, paths, revision, false, (path, entry) -> {
            found[0] = service.scope().covers(path)
                    && ApplicationSchemas.describedBy(path).isEmpty();
            return !found[0];
        });
        return found[0];
    }

    private boolean hasInstances(Service service) {
        return census.groups().stream()
                .filter(Census.Group::hasReaders)
                .map(Census.Group::target)
                .anyMatch(target -> !target.hasLayers()
                        || (target.application().equals(service.application())
                                && (!service.scope().isProfile()
                                        || target.hasProfile(service.scope().name()))));
    }
}
