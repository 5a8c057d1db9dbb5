package dev.parley.http.cli.prove;

import dev.parley.client.failover.NodeResponse;
import dev.parley.http.cli.prove.ProofCheck.Root;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.OneLine;
import dev.parley.http.cli.shared.terminal.VerdictCommand;
import dev.parley.http.message.Percent;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.LeaseId;
import dev.parley.store.data.Version;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code parley prove}: checks what a node says of a key, without believing it. */
@Command(
        name = "prove",
        description = "Verifies the value of a key with a Merkle proof, and prints the root hash. Pass that"
                + " root hash to --since later to verify that the history has not been rewritten.")
public final class ProveCommand extends AskingCommand implements VerdictCommand {
    @Option(
            names = "--since",
            converter = OneLine.class,
            paramLabel = "<root>",
            description = "Also verify that the history is consistent with this root hash from an earlier run of"
                    + " parley prove.")
    String since = "";

    @Option(
            names = "--revision",
            paramLabel = "<revision>",
            description = "Verify the value as of this revision. Default: the current revision.")
    Long revision = -1L;

    @Parameters(paramLabel = "<key>", description = "The key to verify.")
    String key = "";

    @Override
    public String question() {
        return "whether the proof holds";
    }

    @Override
    public void decide() {
        String at = revision >= 0 ? "?revision=" + revision : "";
        NodeAnswer answer = get("/v1/kv/" + Percent.encode(key) + at);
        Version.Live version = version(answer);
        JsonNode proof = get("/v1/proof?revision=" + version.modRevision()).json();
        Root root = ProofCheck.inclusion(key, version, proof);
        if (!since.isEmpty()) {
            Root earlier = Root.parse(since)
                    .orElseThrow(() -> usageError(
                            "--since must be a root hash from parley prove (revision:count:hash), but was " + since));
            ProofCheck.consistency(
                    earlier,
                    root,
                    get("/v1/proof/consistency?from=" + earlier.revision() + "&to=" + root.revision())
                            .json());
        }
        print(
                Endpoint.JSON
                        .createObjectNode()
                        .put("key", key)
                        .put("mod_revision", version.modRevision())
                        .put("root", root.text()),
                root.text());
    }

    private static Version.Live version(NodeAnswer answer) {
        return new Version.Live(
                number(answer, "Parley-Create-Revision"),
                number(answer, "ETag"),
                number(answer, "Parley-Version"),
                answer.header("Parley-Lease").isPresent() ? number(answer, "Parley-Lease") : LeaseId.NONE,
                answer.header("Content-Type").orElse(""),
                Bytes.wrap(answer.body()));
    }

    private static long number(NodeAnswer answer, String header) {
        String text = NodeResponse.unquote(answer.header(header).orElse(""));
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException malformed) {
            throw new CommandFailure(
                    ExitCode.FAILED, "verification failed: the response header " + header + " is not a number");
        }
    }
}
