package dev.parley.http.cli.shared.request;

import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.output.OutputForm;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.Terminal;

/** Requests the part of a configuration listing that the user may read. JSON output is either complete or refused. */
public final class ReadableListing {
    private ReadableListing() {}

    /**
     * @param target encoded, with a query that lacks the prefix
     * @param items the JSON pointer to the items in the response
     */
    public static NodeAnswer get(
            Endpoint endpoint, Terminal terminal, OutputForm form, String target, String prefix, String items) {
        String unfiltered = target + "&prefix=" + Endpoint.encode(prefix);
        if (form.isJson()) {
            // A program would mistake a part of the configuration for the whole.
            return endpoint.get(terminal, unfiltered);
        }
        NodeAnswer answer;
        try {
            answer = endpoint.get(terminal, unfiltered + "&readable=true");
        } catch (CommandFailure failure) {
            boolean isOlderNode = failure.status() == 400
                    && failure.problem().path("field").asText().equals("readable");
            if (isOlderNode) {
                return endpoint.get(terminal, unfiltered);
            }
            throw failure;
        }
        if (answer.header("Parley-Filtered").isPresent()) {
            if (!prefix.isEmpty() && answer.json().at(items).isEmpty()) {
                // An empty list would suggest that the prefix is unused. The refusal names the missing permission.
                return endpoint.get(terminal, unfiltered);
            }
            terminal.err().println("showing only the paths that you may read");
        }
        return answer;
    }
}
