package dev.parley.http.cli.config;

import dev.parley.http.cli.shared.terminal.OneLine;
import dev.parley.http.message.Percent;
import picocli.CommandLine.Option;

/** The option that selects which client's view of a roll-out a command shows. */
public final class SeenBy {
    @Option(
            names = "--instance",
            converter = OneLine.class,
            paramLabel = "<instance>",
            description = "Show the values that this instance gets during a roll-out. Give its name and labels, such"
                    + " as web-1,zone=a.")
    String client = "";

    public String query() {
        return client.isEmpty() ? "" : "&client=" + Percent.encode(client);
    }
}
