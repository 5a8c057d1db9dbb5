package dev.parley.http.cli.lock;

import dev.parley.client.failover.LockWaiter;
import dev.parley.http.cli.lease.SignalCleanup;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.OneLine;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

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
            description = "Hold the leadership under this lease, and exit once elected. You must keep the lease alive"
                    + " yourself.")
    String lease = "";

    @Option(
            names = "--candidate",
            converter = OneLine.class,
            paramLabel = "<name>",
            description =
                    "The candidate's name, which other clients can see. Default: the host name and the process id.")
    String candidate = "";

    @Parameters(
            index = "0",
            converter = OneLine.class,
            paramLabel = "<election>",
            description = "The name of the election.")
    String name = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "<value>",
            description = "The value to publish as the leader, such as an address.")
    String value = "";

    @Override
    public void run() {
        ObjectNode request = Endpoint.JSON
                .createObjectNode()
                .put("candidate", candidate.isEmpty() ? LockAcquisition.processName() : candidate)
                .put("value", value);
        var claim = new LockAcquisition.Claim("election", name, request);
        if (lease.isEmpty()) {
            lead(acquisition.hold(endpoint, terminal, claim));
        } else {
            JsonNode grant = acquisition.acquire(endpoint, terminal, claim, lease, LockWaiter::acquire);
            print(grant, grant.path("token").asString(""));
        }
    }

    /** A lost leadership is left to expire. Revoking it could elect a successor before this command has exited. */
    @SuppressWarnings("try") // The cleanup only needs to be closed.
    private void lead(HeldGrant held) {
        var lost = new CountDownLatch(1);
        held.lost().thenRun(lost::countDown);
        try (var cleanup = new SignalCleanup(held::close)) {
            print(held.json(), held.json().path("token").asString(""));
            terminal.requireWritten();
            lost.await();
            throw new CommandFailure(ExitCode.FAILED, "the leadership of " + name + " was lost");
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        } finally {
            if (!held.lost().isDone()) {
                held.close();
            }
        }
    }
}
