package dev.parley.http.cli.access;

import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.OneLine;
import dev.parley.http.cli.shared.terminal.Terminal;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** The options that match JWTs to a user. */
public final class ClaimOptions {
    @Option(
            names = "--issuer",
            converter = OneLine.class,
            paramLabel = "<issuer>",
            description = "Let JWTs from this issuer authenticate as the user. Requires --claim.")
    @Nullable
    public String issuer;

    @Option(
            names = "--claim",
            converter = OneLine.class,
            paramLabel = "<name=value>",
            description = "A claim that the JWT must have. Can be repeated; all claims must match.")
    List<String> claims = new ArrayList<>();

    /** The fields of the user that these options set; none if they were not given. */
    public ObjectNode fields() {
        ObjectNode fields = Endpoint.JSON.createObjectNode();
        if (issuer == null && claims.isEmpty()) {
            return fields;
        }
        if (issuer == null || issuer.isEmpty() || claims.isEmpty()) {
            throw new CommandFailure(ExitCode.USAGE, "--issuer and at least one --claim must be specified together");
        }
        ObjectNode values = fields.put("issuer", issuer).putObject("claims");
        for (String claim : claims) {
            String[] parts = claim.split("=", 2);
            if (parts.length < 2 || parts[0].isEmpty() || parts[1].isEmpty()) {
                throw new CommandFailure(
                        ExitCode.USAGE, "--claim must have the form name=value, such as ref=refs/heads/main");
            }
            if (values.has(parts[0])) {
                throw new CommandFailure(
                        ExitCode.USAGE, "--claim " + parts[0] + " is given twice; create one user for each value");
            }
            values.put(parts[0], parts[1]);
        }
        return fields;
    }

    public void warnOfWildcards(Terminal terminal) {
        claims.stream().filter(claim -> claim.contains("*")).forEach(claim -> terminal.err()
                .println("warning: claims are compared exactly, so * is not a wildcard in " + claim));
    }
}
