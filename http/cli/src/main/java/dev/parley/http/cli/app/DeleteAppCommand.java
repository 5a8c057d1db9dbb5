package dev.parley.http.cli.app;

import dev.parley.http.cli.config.release.ChangePlan;
import dev.parley.http.cli.config.release.HistoryCursor;
import dev.parley.http.cli.shared.client.Endpoint;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code parley service delete}. */
@Command(
        name = "delete",
        aliases = {"del", "rm", "remove"},
        description =
                "Deletes a service's configuration, schemas, users and roles. Its keys, locks and history are kept. Prints the revision of the release.")
final class DeleteAppCommand extends WholeAppCommand {
    @Override
    public void run() {
        requireOrdinaryName(application);
        ChangePlan plan = plan("remove", Endpoint.JSON.createObjectNode().put("application", application));
        List<AppStep> removals = readAttachments().removals(true);
        if (plan.isEmpty()
                && removals.isEmpty()
                && HistoryCursor.open(this, "prefix=" + application + "/").revision() == 0) {
            throw noSuchApplication();
        }
        requireNoInstances("stop the instances first");
        warnOf(readHooks());
        if (check(plan, descriptions(removals))) {
            publishWith(plan, removals);
            cleanUp(plan, true);
        }
    }
}
