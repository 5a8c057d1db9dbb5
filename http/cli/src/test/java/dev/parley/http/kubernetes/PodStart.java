package dev.parley.http.kubernetes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * What a pod does when it starts, with a stand-in for {@code parley}.
 *
 * @param calls arguments of the program, in the order of the calls
 * @param environment of the node
 */
record PodStart(List<String> calls, Map<String, String> environment) {
    private static final String PARLEY = """
        echo "call $*" >&2
        if [ "$1" = node ]; then env; fi
        """;

    /** The variables of the Dockerfile. */
    private static final Map<String, String> OF_IMAGE = Map.of(
            "PARLEY_DATA_DIRECTORY", "/var/lib/parley",
            "PARLEY_HTTP_ADDRESS", "0.0.0.0",
            "PARLEY_HTTP_PORT", "7070",
            "PARLEY_HTTP_STOP_DELAY", "3s",
            "PARLEY_LOGGING_FILE", "-");

    /**
     * @param root stands for the container's file system, and may have data of an earlier start
     * @param secrets see {@link DocumentedSecrets}
     */
    static PodStart of(KubernetesResource nodes, int number, Path root, Path secrets)
            throws IOException, InterruptedException {
        JsonNode container = nodes.container();
        for (JsonNode mount : container.path("volumeMounts")) {
            Path path = below(root, mount.path("mountPath").asString());
            Files.createDirectories(path.getParent());
            String secret = secretOf(nodes, mount.path("name").asString());
            if (secret.isEmpty()) {
                Files.createDirectories(path);
            } else {
                Files.createSymbolicLink(path, secrets.resolve(secret));
            }
        }
        Map<String, String> environment = environment(container, nodes.name() + "-" + number);
        environment.replaceAll(
                (name, value) -> value.startsWith("/") ? below(root, value).toString() : value);
        List<String> command = new ArrayList<>();
        container.path("command").forEach(word -> command.add(word.asString("")));
        container.path("args").forEach(word -> command.add(word.asString("")));
        Path bin = root.resolve("bin");
        StandIn.write(bin.resolve("parley"), PARLEY);
        return read(StandIn.run(command, root, List.of(bin, KubernetesResource.DOCKER.resolve("bin")), environment));
    }

    private static Path below(Path root, String path) {
        return root.toAbsolutePath().resolve(path.substring(1));
    }

    private static String secretOf(KubernetesResource nodes, String volume) {
        for (JsonNode candidate : nodes.pod().at("/spec/volumes")) {
            if (candidate.path("name").asString().equals(volume)) {
                return candidate.at("/secret/secretName").asString();
            }
        }
        return "";
    }

    /** Filled in as Kubernetes does. */
    private static Map<String, String> environment(JsonNode container, String pod) {
        Map<String, String> all = new HashMap<>(OF_IMAGE);
        Map<String, String> own = new HashMap<>();
        for (JsonNode variable : container.path("env")) {
            String value =
                    switch (variable.at("/valueFrom/fieldRef/fieldPath").asString()) {
                        case "metadata.name" -> pod;
                        case "metadata.namespace" -> "default";
                        default -> variable.path("value").asString("a-secret-of-sixteen");
                    };
            for (var earlier : own.entrySet()) {
                value = value.replace("$(" + earlier.getKey() + ")", earlier.getValue());
            }
            own.put(variable.path("name").asString(), value);
        }
        all.putAll(own);
        return all;
    }

    private static PodStart read(List<String> lines) {
        List<String> calls = new ArrayList<>();
        Map<String, String> environment = new HashMap<>();
        for (String line : lines) {
            if (line.startsWith("call ")) {
                calls.add(line.substring("call ".length()));
            } else if (line.startsWith("PARLEY_")) {
                environment.put(line.substring(0, line.indexOf('=')), line.substring(line.indexOf('=') + 1));
            }
        }
        return new PodStart(calls, environment);
    }
}
