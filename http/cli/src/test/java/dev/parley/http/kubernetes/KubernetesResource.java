package dev.parley.http.kubernetes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A resource in the files that Kubernetes reads. */
record KubernetesResource(Path file, JsonNode content) {
    static final Path DOCKER = Path.of("../..", "docker");
    static final Path BASE = DOCKER.resolve("kubernetes");
    static final String KUSTOMIZATION = "kustomization.yaml";

    /** The file of the first release, which stands alone. */
    static List<KubernetesResource> ofFirstRelease() throws IOException {
        return in(DOCKER.resolve("kubernetes.yaml"));
    }

    /** The Kustomize base with all components. */
    static List<KubernetesResource> ofBase() throws IOException {
        try (Stream<Path> files = Files.walk(BASE)) {
            List<KubernetesResource> found = new ArrayList<>();
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                if (!file.endsWith(KUSTOMIZATION)) {
                    found.addAll(in(file));
                }
            }
            return found;
        }
    }

    static List<KubernetesResource> in(Path file) throws IOException {
        var options = new LoaderOptions();
        options.setAllowDuplicateKeys(false);
        List<KubernetesResource> resources = new ArrayList<>();
        // Like Kubernetes, SnakeYAML follows YAML 1.1, in which the mode 0440 is a number.
        for (Object document : new Yaml(new SafeConstructor(options)).loadAll(Files.readString(file))) {
            resources.add(new KubernetesResource(file, JsonMapper.shared().valueToTree(document)));
        }
        return resources;
    }

    String kind() {
        return content.path("kind").asString();
    }

    String name() {
        return content.at("/metadata/name").asString();
    }

    /** Of the pods that it makes; missing when it makes none. */
    JsonNode pod() {
        return kind().equals("CronJob") ? content.at("/spec/jobTemplate/spec/template") : content.at("/spec/template");
    }

    JsonNode container() {
        return pod().at("/spec/containers/0");
    }

    static Map<String, String> texts(JsonNode map) {
        return JsonMapper.shared().convertValue(map, new TypeReference<>() {});
    }

    @Override
    public String toString() {
        return kind() + " " + name() + " in " + file;
    }
}
