package dev.parley.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.released.ReleasedCommandLineShell.Answer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Executes the steps of a script against a node that enforces access control, each as its own user. */
final class ScriptRunner {
    private final ReleasedDataClient node;
    private final ReleasedCommandLineShell shell;
    private final Path accessFile;
    private final Map<String, String> variables;
    private final Map<String, String> authorizations = new HashMap<>();

    /** @param accessFile where the shell reads its token */
    ScriptRunner(
            ReleasedDataClient node, ReleasedCommandLineShell shell, Path accessFile, Map<String, String> variables) {
        this.node = node;
        this.shell = shell;
        this.accessFile = accessFile;
        this.variables = new HashMap<>(variables);
    }

    /** Prepares a fresh node, and lets its revisions continue above the given one. */
    void prepare(int revision) throws IOException {
        String writes = "{\"put\":{\"key\":\"filler\",\"value\":\"\"}}\n".repeat(revision);
        assertEquals(200, node.sendJson("POST", "/v1/bulk?timeout=50s", writes).status());
        createUser(ScriptStep.ADMINISTRATOR, "root");
        administer("PUT", "/v1/access", Map.of("mode", "enforce"));
    }

    /** @param permissions all that the step's user gets, unless that is the administrator */
    Answer execute(ScriptStep step, List<String> permissions) throws IOException {
        String user = step.user();
        if (!user.equals(ScriptStep.ADMINISTRATOR)) {
            administer("PUT", "/v1/access/roles/" + user, Map.of("permissions", permissions));
            if (!authorizations.containsKey(user)) {
                createUser(user, user);
            }
        }
        Files.writeString(accessFile, "Authorization: " + authorizations.get(user) + "\n");
        Answer answer = shell.execute(step.command(), variables);
        step.keptAs().forEach(name -> variables.put(name, answer.out().strip()));
        return answer;
    }

    private void createUser(String name, String role) throws IOException {
        administer("PUT", "/v1/access/users/" + name, Map.of("roles", List.of(role)));
        var created = administer("POST", "/v1/access/tokens", Map.of("user", name));
        authorizations.put(name, "Bearer " + created.json().path("token").asText());
    }

    private ReleasedDataClient.Answer administer(String method, String path, Map<String, ?> body) throws IOException {
        String authorization = authorizations.get(ScriptStep.ADMINISTRATOR);
        String[] headers = authorization == null ? new String[0] : new String[] {"Authorization", authorization};
        var answer =
                node.sendJson(method, path + "?timeout=50s", ReleasedDataClient.JSON.writeValueAsString(body), headers);
        assertEquals(2, answer.status() / 100, () -> method + " " + path + " " + body + ": " + answer.body());
        return answer;
    }
}
