package dev.parley.stories;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.fixture.KvClient;
import dev.parley.http.cli.Main;
import dev.parley.http.cli.shared.terminal.StandardOutput;
import dev.parley.http.cli.shared.terminal.StreamKind;
import dev.parley.http.cli.shared.terminal.Terminal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Executes the steps of a script against a node that enforces access control, each as its own user. */
final class ScriptRunner {
    record Answer(int exitCode, String out, String err) {}

    private static final Pattern WORD = Pattern.compile("(?:'[^']*'|[^\\s'])+");

    private final KvClient client;
    private final int port;
    private final Path accessFile;
    private final Map<String, String> variables;
    private final Map<String, String> authorizations = new HashMap<>();

    /** @param accessFile where the commands read their token */
    ScriptRunner(KvClient client, int port, Path accessFile, Map<String, String> variables) {
        this.client = client;
        this.port = port;
        this.accessFile = accessFile;
        this.variables = new HashMap<>(variables);
    }

    /** Creates the administrator on a fresh node, and enforces access control. */
    void prepare() {
        createUser(ScriptStep.ADMINISTRATOR, "root");
        administer("PUT", "/v1/access", "{\"mode\":\"enforce\"}");
    }

    Answer execute(ScriptStep step) throws IOException {
        String user = step.user();
        if (!user.equals(ScriptStep.ADMINISTRATOR)) {
            administer("PUT", "/v1/access/roles/" + user, list("permissions", step.permissions()));
            if (!authorizations.containsKey(user)) {
                createUser(user, user);
            }
        }
        Files.writeString(accessFile, authorizations.get(user) + "\n");
        Answer answer = run(step.command());
        step.keptAs().forEach(name -> variables.put(name, answer.out().strip()));
        return answer;
    }

    /** @param line words that single quotes may group, with variables in braces, and any standard input after {@code <<<} */
    private Answer run(String line) {
        String command = line;
        for (Map.Entry<String, String> variable : variables.entrySet()) {
            command = command.replace("{" + variable.getKey() + "}", variable.getValue());
        }
        String[] parts = (command + " <<< ").split(" <<< ", 3);
        List<String> words = WORD.matcher(parts[0])
                .results()
                .map(word -> word.group().replace("'", ""))
                .toList();
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        var terminal = Terminal.of(
                new ByteArrayInputStream(parts[1].getBytes(UTF_8)),
                StreamKind.OTHER,
                new StandardOutput(out, StreamKind.OTHER),
                err,
                Map.of("PARLEY_ENDPOINT", "http://127.0.0.1:" + port, "PARLEY_ACCESS_FILE", accessFile.toString()));
        int exitCode = Main.run(words, terminal);
        return new Answer(exitCode, out.toString(UTF_8), err.toString(UTF_8));
    }

    private void createUser(String name, String role) {
        administer("PUT", "/v1/access/users/" + name, list("roles", List.of(role)));
        var created = administer("POST", "/v1/access/tokens", "{\"user\":\"" + name + "\"}");
        authorizations.put(name, "Authorization: Bearer " + created.field("token"));
    }

    private static String list(String field, List<String> texts) {
        return texts.stream().map("\"%s\""::formatted).collect(Collectors.joining(",", "{\"" + field + "\":[", "]}"));
    }

    private KvClient.Answer administer(String method, String path, String body) {
        List<String> headers = new ArrayList<>(List.of("Content-Type: application/json"));
        if (authorizations.containsKey(ScriptStep.ADMINISTRATOR)) {
            headers.add(authorizations.get(ScriptStep.ADMINISTRATOR));
        }
        var answer = client.send(port, method, path + "?timeout=50s", body, headers.toArray(String[]::new));
        assertEquals(2, answer.status() / 100, () -> method + " " + path + " " + body + ": " + answer.body());
        return answer;
    }
}
