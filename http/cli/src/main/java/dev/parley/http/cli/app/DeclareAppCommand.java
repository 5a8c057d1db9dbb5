package dev.parley.http.cli.app;

import dev.parley.coordination.config.layer.Declarations;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.http.cli.config.release.ChangePlan;
import dev.parley.http.cli.config.release.PlannedCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.terminal.OneLine;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** {@code parley service declare}. */
@Command(
        name = "declare",
        description =
                "Declares that a service or an environment exists although it has no entries, so that programs can"
                        + " start with it even if its name resembles another. Prints the revision of the release.")
final class DeclareAppCommand extends PlannedCommand {
    @Parameters(paramLabel = "<name>", description = "The name of the service.")
    String service = "";

    @Option(
            names = "--env",
            converter = OneLine.class,
            split = ",",
            paramLabel = "<environment>",
            description = "Also declare these environments, which all services can then use.")
    List<String> environments = new ArrayList<>();

    @Override
    public void run() {
        requireApplication(service);
        if (!environments.stream().allMatch(LayerNames::isProfile)) {
            throw usageError("the name of an environment must be " + LayerNames.RULE);
        }
        ObjectNode edit = Endpoint.JSON.createObjectNode();
        (environments.isEmpty() ? List.of(LayerNames.BASE) : environments)
                .stream().distinct().forEach(environment -> edit.withArrayProperty("changes")
                        .addObject()
                        .put("path", Declarations.pathOf(service, environment))
                        .put("value", true));
        ChangePlan plan = plan("edit", edit);
        if (check(plan, List.of())) {
            publish(plan);
        }
    }
}
