package dev.parley.consistency.maintenance;

import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Something ordinary that an operator or another client does while the bystanders work. An action has its own connections, writes only its
 * own keys, and stops nodes only through {@link MaintenanceSite#restart}, so two threads can each perform one.
 *
 * @param prepare stores the data that the action needs, before the bystanders begin
 * @param perform does the action from beginning to end, and returns the evidence in a few words. It throws {@link FailedCall} if the cluster
 *     did not serve the action itself.
 */
record MaintenanceAction(
        String name, Group group, Consumer<MaintenanceSite> prepare, Function<MaintenanceSite, String> perform) {
    enum Group {
        RESTARTS,
        NEIGHBOURS,
        PAIRS;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
