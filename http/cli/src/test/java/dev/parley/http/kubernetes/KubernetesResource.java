package dev.parley.http.kubernetes;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A resource in the files that Kubernetes reads. */
record KubernetesResource(Path file, JsonNode content) {
    static final Path DOCKER = Path.of("../..", "docker");
    static final Path BASE = DOCKER.resolve("kubernetes");
    static final String KUSTOMIZATION = "kustomization.yaml";

    private static final YAMLMapper YAML = YAMLMapper.builder()
            .enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)
            .build();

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
        try (var documents = YAML.readerFor(JsonNode.class).<JsonNode>readValues(file.toFile())) {
            return documents.readAll().stream()
                    .map(content -> new KubernetesResource(file, content))
                    .toList();
        }
    }

    String kind() {
        return content.path("kind").asText();
    }

    String name() {
        return content.at("/metadata/name").asText();
    }

    /** Of the pods that it makes; missing when it makes none. */
    JsonNode pod() {
        return kind().equals("CronJob") ? content.at("/spec/jobTemplate/spec/template") : content.at("/spec/template");
    }

    JsonNode container() {
        return pod().at("/spec/containers/0");
    }

    static Map<String, String> texts(JsonNode map) {
        return YAML.convertValue(map, new TypeReference<>() {});
    }

    @Override
    public String toString() {
        return kind() + " " + name() + " in " + file;
    }
}
