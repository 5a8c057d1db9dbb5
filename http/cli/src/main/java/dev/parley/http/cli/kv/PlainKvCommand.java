package dev.parley.http.cli.kv;

import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.client.NothingFound;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.PlainFlags;
import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.http.message.Percent;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs {@code kv get <key>} and {@code kv put <key> <value>} without picocli. Scripts run these two in loops, and picocli would be nearly
 * half of their processor time. They may be followed by {@code --endpoint}; every other form is left to {@link KvCommands}.
 */
public final class PlainKvCommand {
    private PlainKvCommand() {}

    /**
     * @param words the arguments after {@code kv}
     * @return empty when picocli has to parse the words
     */
    public static Optional<Runnable> of(List<String> words, Terminal terminal) {
        List<String> operands =
                words.stream().takeWhile(word -> !word.startsWith("-")).toList();
        List<String> urls = new ArrayList<>();
        boolean isPlain = PlainFlags.read(
                words.subList(operands.size(), words.size()),
                (flag, value) -> flag.equals("--endpoint") && urls.isEmpty() && urls.add(value));
        if (!isPlain || operands.size() < 2) {
            return Optional.empty();
        }
        var endpoint = Endpoint.at(urls.isEmpty() ? "" : urls.getFirst());
        String path = "/v1/kv/" + Percent.encode(operands.get(1));
        if (operands.size() == 2 && operands.getFirst().equals("get")) {
            return Optional.of(() -> terminal.printBytes(
                    read(terminal, endpoint, path, operands.get(1)).body()));
        }
        if (operands.size() == 3
                && operands.getFirst().equals("put")
                && !operands.get(2).startsWith("@")) {
            return Optional.of(() -> put(terminal, endpoint, path, operands.get(2)));
        }
        return Optional.empty();
    }

    /** Also serves {@link KvCommands}, which this class must not load. */
    static NodeAnswer read(Terminal terminal, Endpoint endpoint, String path, String key) {
        try {
            return endpoint.get(terminal, path);
        } catch (CommandFailure failure) {
            throw NothingFound.KEY.explain(failure, key, terminal);
        }
    }

    private static void put(Terminal terminal, Endpoint endpoint, String path, String value) {
        Map<String, String> headers = Map.of("Content-Type", "application/octet-stream");
        var answer = endpoint.ask(terminal, "PUT", path, value.getBytes(StandardCharsets.UTF_8), headers);
        terminal.out().println(answer.header("Parley-Revision").orElse(""));
    }
}
