package dev.parley.http.cli.shared.client;

import dev.parley.http.cli.shared.terminal.OneLine;
import dev.parley.http.message.Percent;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The option {@code --untried} of the commands that start or continue a roll-out. */
public final class UntriedOption {
    @Option(
            names = "--untried",
            converter = OneLine.class,
            paramLabel = "<target>",
            description = "Accept that this target gets the change although no instance can try it: orders/prod,"
                    + " orders for all of its environments, or paths. Requires the right to approve or skip a review."
                    + " Repeat the flag for each target.")
    private List<String> names = new ArrayList<>();

    List<String> names() {
        return names;
    }

    public String addTo(String url) {
        return names.isEmpty()
                ? url
                : url + (url.contains("?") ? "&" : "?") + "untried=" + Percent.encode(String.join(" ", names));
    }
}
