package dev.parley.http.api.read;

import dev.parley.coordination.config.RolloutReaders;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.http.message.Request;
import dev.parley.http.message.ResourceNames;
import dev.parley.store.data.Limits;
import dev.parley.store.replica.Replica;
import dev.parley.store.rollout.ConfigClient;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reads who a client of the configuration says it is: {@code web-17,zone=a,version=3} in the parameter {@code client} or else in the header
 * {@code Parley-Client}.
 *
 * @param reader is told which new values a client is shown
 */
public record ConfigClients(RolloutReaders reader) {
    public static final String PARAMETER = "client";
    public static final String HEADER = "Parley-Client";

    private static final int LABEL_CHARS_MAX = 256;

    /** The replica as the client sees it; the same one when the request names no client. */
    public Replica seenBy(Request request, Params params, Replica replica) {
        return client(request, params)
                .<Replica>map(client -> new ClientReplica(replica, client, reader))
                .orElse(replica);
    }

    /** An empty value names no client, because Spring cannot omit a header whose placeholder has no value. */
    public static Optional<ConfigClient> client(Request request, Params params) {
        Optional<String> parameter = params.text(PARAMETER);
        if (parameter.isPresent()) {
            return parameter
                    .filter(text -> !text.isEmpty())
                    .map(text -> client(text, why -> Problem.parameter(PARAMETER, PARAMETER + why)));
        }
        List<String> lines = request.headerLines(HEADER);
        return lines.stream().allMatch(String::isBlank)
                ? Optional.empty()
                : Optional.of(client(String.join(",", lines), why -> Problem.header(HEADER, HEADER + why)));
    }

    /** @param problem gets the rest of a sentence that begins with the name of the field */
    public static ConfigClient client(String text, Function<String, Problem> problem) {
        List<String> parts = parts(text);
        if (parts.isEmpty() || !ResourceNames.isName(parts.getFirst())) {
            throw problem.apply(" must begin with a valid client name, such as orders-1.");
        }
        List<String> labels = parts.subList(1, parts.size());
        labels(labels).ifPresent(why -> {
            throw problem.apply(why);
        });
        return new ConfigClient(parts.getFirst(), labels);
    }

    /** The labels of a text such as {@code zone=a,version=3}. @param pointer to the field of a body that has it */
    public static List<String> labels(String pointer, String text) {
        List<String> labels = parts(text);
        labels(labels).ifPresent(why -> {
            throw Problem.field(pointer, "labels" + why);
        });
        return labels;
    }

    private static List<String> parts(String text) {
        return Arrays.stream(text.split(","))
                .map(String::strip)
                .filter(part -> !part.isEmpty())
                .toList();
    }

    /** What is wrong with them. */
    private static Optional<String> labels(List<String> labels) {
        if (labels.size() > Limits.LABELS_MAX) {
            return Optional.of(" must have at most " + Limits.LABELS_MAX + " labels.");
        }
        return labels.stream().allMatch(label -> label.indexOf('=') > 0 && label.length() <= LABEL_CHARS_MAX)
                ? Optional.empty()
                : Optional.of(
                        " must have labels of the form key=value, each of at most " + LABEL_CHARS_MAX + " characters.");
    }
}
