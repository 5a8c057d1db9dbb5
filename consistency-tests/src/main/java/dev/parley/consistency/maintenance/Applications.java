package dev.parley.consistency.maintenance;

import dev.parley.consistency.workload.ClientProcess;
import java.util.stream.Collectors;

/** The bystanders of the pairs that are real programs: a service, a singleton of the Java client, and two {@code cron} jobs. */
final class Applications {
    private final MaintenanceSite site;
    private ClientProcess singleton;

    Applications(MaintenanceSite site) {
        this.site = site;
        site.service().start();
        site.jobs().register();
        site.programs().compile();
        singleton = startSingleton(site);
    }

    private static ClientProcess startSingleton(MaintenanceSite site) {
        ClientProcess started = site.programs().singleton(site.endpoints(), "indexer");
        MaintenanceSite.await(
                () -> !started.output().isEmpty(), () -> "the singleton did not start: " + started.errors());
        return started;
    }

    /** @throws FailedCall if an application has been harmed */
    void verify() {
        site.service().verify();
        site.jobs().verify();
        if (singleton.hasEnded()) {
            String errors = singleton
                    .errors()
                    .lines()
                    .filter(line -> !line.startsWith("\t"))
                    .collect(Collectors.joining(" "));
            // Later actions are judged too.
            singleton = startSingleton(site);
            throw new FailedCall("the singleton ended: " + errors);
        }
    }
}
