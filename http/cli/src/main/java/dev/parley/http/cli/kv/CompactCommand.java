package dev.parley.http.cli.kv;

import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeAnswer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code parley kv compact}: deletes old versions of keys ahead of the automatic compaction. */
@Command(
        name = "compact",
        description = "Permanently deletes the history of all keys before a revision. The current values are kept.")
public final class CompactCommand extends AskingCommand {
    @Parameters(paramLabel = "<revision>", description = "The oldest revision that remains readable.")
    long revision;

    @Override
    public void run() {
        NodeAnswer response =
                post("/v1/compact", Endpoint.JSON.createObjectNode().put("revision", revision));
        print(
                response,
                "compacted the history below revision "
                        + response.json().path("compacted_revision").asString(""));
    }
}
