package dev.parley.http.cli.shared.request;

import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.output.OutputForm;
import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.http.message.Percent;
import java.util.function.Function;

/** Requests the part of a configuration listing that the user may read. JSON output is either complete or refused. */
public final class ReadableListing {
    public static final String PARTIAL = "showing only the paths that you may read";

    private ReadableListing() {}

    /**
     * @param target encoded, with a query that lacks the prefix
     * @param items the JSON pointer to the items in the response
     */
    public static NodeAnswer get(
            Endpoint endpoint, Terminal terminal, OutputForm form, String target, String prefix, String items) {
        String unfiltered = target + "&prefix=" + Percent.encode(prefix);
        NodeAnswer answer = request(form, unfiltered, url -> endpoint.get(terminal, url));
        if (answer.header("Parley-Filtered").isPresent()) {
            if (!prefix.isEmpty() && answer.json().at(items).isEmpty()) {
                // An empty list would suggest that the prefix is unused. The refusal names the missing permission.
                return endpoint.get(terminal, unfiltered);
            }
            terminal.err().println(PARTIAL);
        }
        return answer;
    }

    /** Sends the request with {@code readable=true}, unless the output is JSON. */
    public static NodeAnswer request(OutputForm form, String target, Function<String, NodeAnswer> get) {
        // A program would mistake a part of the configuration for the whole.
        return get.apply(form.isJson() ? target : target + "&readable=true");
    }
}
