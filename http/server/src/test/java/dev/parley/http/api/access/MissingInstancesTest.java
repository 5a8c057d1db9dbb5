package dev.parley.http.api.access;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.config.fleet.LiveInstances;
import dev.parley.coordination.config.fleet.MissingInstances;
import dev.parley.coordination.config.fleet.TargetSurvey;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.storage.StateView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A node that has dropped some of one team's instances still knows enough for the roll-outs of the others. */
final class MissingInstancesTest {
    private final EnforcedServer enforced = new EnforcedServer();

    @AfterEach
    void stop() {
        enforced.close();
    }

    private boolean hasCompleteCensus(MissingInstances missing, String path) {
        try (StateView view = enforced.server().node().replica().view().orElseThrow()) {
            var change = new ConfigCommand.ConfigChange(Key.of(path), Optional.of(Bytes.utf8("1")));
            var fleet = new LiveInstances(Map.of(), true, List.of(missing));
            return new TargetSurvey(view, view.position().revision(), List.of(change), fleet)
                    .take(Optional.empty())
                    .isComplete();
        }
    }

    @Test
    void missingInstancesConcernOnlyTheChangesThatTheyRead() {
        enforced.user("orders", "read config orders/*", "read config application/*");
        var ofAnyPath = new MissingInstances("orders", List.of(""));
        var ofAdministrator = new MissingInstances("ann", List.of("orders/"));
        var ofNobody = new MissingInstances("", List.of("orders/"));

        assertTrue(hasCompleteCensus(ofAnyPath, "billing/prod/db"));
        assertTrue(hasCompleteCensus(ofAdministrator, "billing/prod/db"));
        assertFalse(hasCompleteCensus(ofAnyPath, "application/prod/log"));
        assertFalse(hasCompleteCensus(ofAdministrator, "orders/prod/db"));
        assertFalse(hasCompleteCensus(ofNobody, "billing/prod/db"));
    }
}
