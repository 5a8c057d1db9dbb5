package dev.parley.http.cli.shared.client;

import dev.parley.coordination.config.change.Doubt;
import dev.parley.http.api.config.ChangeRequests;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.message.ProblemType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;
import tools.jackson.databind.node.ObjectNode;

/** The option {@code --allow}, which insists on a doubtful change, whether a node or the command itself has the doubt. */
public final class AllowOption {
    /** The requests that take the parameter {@code allow}. */
    private static final Pattern CHANGES = Pattern.compile("(PUT|DELETE) /v1/config/.*"
            + "|PUT /v1/config-(schemas|protections|freezes).*"
            + "|PUT /v1/hooks/.*"
            + "|POST /v1/config-(plans|releases|rollouts|rollbacks|reviews)([?].*)?");

    @Option(
            names = "--allow",
            split = ",",
            converter = Kind.class,
            paramLabel = "<kind>",
            description =
                    "Make a change that is refused as doubtful. The refusal names its kind. Repeat the flag for each kind.")
    private List<Doubt> allowed = new ArrayList<>();

    static final class Kind implements ITypeConverter<Doubt> {
        @Override
        public Doubt convert(String text) {
            return Doubt.named(text).orElseThrow(() -> new TypeConversionException("the kinds are " + Doubt.list()));
        }
    }

    public boolean allows(Doubt doubt) {
        return allowed.contains(doubt);
    }

    /**
     * Refuses a doubtful change that the command has found itself, unless the user has allowed it.
     *
     * @param detail whole sentences with the cause and the remedy, but without a value
     */
    public void require(Doubt doubt, String detail) {
        if (!allows(doubt)) {
            throw refusal(doubt, detail);
        }
    }

    /** A refusal of the command's own, in the form that a node's refusal has. */
    public static CommandFailure refusal(Doubt doubt, String detail) {
        ProblemType type = ProblemType.DOUBTFUL_CHANGE;
        ObjectNode problem = Endpoint.JSON
                .createObjectNode()
                .put("type", ProblemType.URN + type.typeName())
                .put("title", type.title())
                .put("detail", detail)
                .put("outcome", "not-applied")
                .put(ChangeRequests.ALLOW, doubt.text());
        return new CommandFailure(ExitCode.FAILED, detail + " Nothing was changed.", problem)
                .withAdvice(howToInsist(doubt.text()));
    }

    private static String howToInsist(String kind) {
        return "To make the change anyway, add --allow " + kind + ".";
    }

    /** @param request sends the request to the URL that it is given */
    NodeAnswer send(String method, String url, Function<String, NodeAnswer> request) {
        if (!CHANGES.matcher(method + " " + url).matches()) {
            return request.apply(url);
        }
        try {
            return sendAllowing(url, request);
        } catch (CommandFailure failure) {
            String kind = failure.problem().path(ChangeRequests.ALLOW).asString("");
            throw kind.isEmpty()
                    ? failure
                    : failure.withMessage(String.valueOf(failure.getMessage()).replace(Doubt.howToInsist(kind), ""))
                            .withAdvice(howToInsist(kind));
        }
    }

    private NodeAnswer sendAllowing(String url, Function<String, NodeAnswer> request) {
        String kinds = allowed.stream()
                .filter(Doubt::isCheckedByNode)
                .map(Doubt::text)
                .distinct()
                .collect(Collectors.joining(","));
        if (kinds.isEmpty()) {
            return request.apply(url);
        }
        try {
            return request.apply(url + (url.contains("?") ? "&" : "?") + ChangeRequests.ALLOW + "=" + kinds);
        } catch (CommandFailure failure) {
            // A node of version 1.5 has changed nothing. Its only doubt has the option --unseal.
            if (failure.type().equals("unknown-parameter")
                    && failure.problem().path("field").asString("").equals(ChangeRequests.ALLOW)) {
                return request.apply(url);
            }
            throw failure;
        }
    }
}
