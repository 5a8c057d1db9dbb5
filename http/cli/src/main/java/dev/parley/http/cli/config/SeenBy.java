package dev.parley.http.cli.config;

import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.terminal.OneLine;
import picocli.CommandLine.Option;

/** The option that selects which client's view of a roll-out a command shows. */
public final class SeenBy {
    @Option(
            names = "--client",
            converter = OneLine.class,
            paramLabel = "<client>",
            description = "What this client sees during a roll-out: its name and labels, as in web-1,zone=a.")
    String client = "";

    public String query() {
        return client.isEmpty() ? "" : "&client=" + Endpoint.encode(client);
    }
}
