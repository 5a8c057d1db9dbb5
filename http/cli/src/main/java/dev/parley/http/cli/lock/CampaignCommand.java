package dev.parley.http.cli.lock;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.parley.http.cli.client.AskingCommand;
import dev.parley.http.cli.client.Endpoint;
import dev.parley.http.cli.console.CommandFailure;
import dev.parley.http.cli.console.ExitCode;
import dev.parley.http.cli.console.OneLine;
import dev.parley.http.cli.console.Terminal;
import dev.parley.http.cli.lease.LeaseKeeper;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code parley election campaign}: becomes the leader, and remains it for as long as the command runs. */
@Command(
        name = "campaign",
        description =
                "Waits to become the leader, prints the fencing token, and leads until you stop the command. Exits with 1 if the leadership is lost.")
final class CampaignCommand extends AskingCommand {
    @Mixin
    LockAcquisition acquisition = new LockAcquisition();

    @Option(
            names = "--lease",
            converter = OneLine.class,
            paramLabel = "<id>",
            description = "Exits once elected. The leadership then lasts as long as this lease, which you keep alive.")
    String lease = "";

    @Option(
            names = "--candidate",
            converter = OneLine.class,
            paramLabel = "<name>",
            description = "The name that others see. Default: the host name and the process id.")
    String candidate = "";

    @Parameters(index = "0", converter = OneLine.class, paramLabel = "<election>")
    String name = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "<value>",
            description = "What the leader publishes, such as its address.")
    String value = "";

    CampaignCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public void run() {
        ObjectNode request = Endpoint.JSON
                .createObjectNode()
                .put("candidate", candidate.isEmpty() ? LockAcquisition.processName() : candidate)
                .put("value", value);
        JsonNode grant = acquisition.acquire(endpoint, terminal, "election", name, request, lease);
        if (lease.isEmpty()) {
            var held = new LeaseKeeper(endpoint, terminal, grant.path("lease").asText(), acquisition.ttl());
            held.revokeAfter(() -> lead(grant, held));
        } else {
            print(grant, grant.path("token").asText());
        }
    }

    private void lead(JsonNode grant, LeaseKeeper held) {
        String token = grant.path("token").asText();
        held.renewGrant("election/" + name + ":" + token);
        print(grant, token);
        while (held.awaitNextRenewal()) {
            if (!held.renewGrant("election/" + name + ":" + token)) {
                throw new CommandFailure(ExitCode.FAILED, "the leadership of " + name + " was lost");
            }
        }
    }
}
