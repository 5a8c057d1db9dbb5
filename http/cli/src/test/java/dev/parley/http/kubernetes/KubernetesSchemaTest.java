package dev.parley.http.kubernetes;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.cfg.CoercionAction;
import tools.jackson.databind.cfg.CoercionInputShape;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.exc.UnrecognizedPropertyException;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.type.LogicalType;

/** Reads the manifests into the classes that are made from the schemas of Kubernetes. */
final class KubernetesSchemaTest {
    private static final Map<String, String> PACKAGES = Map.of(
            "v1", "io.fabric8.kubernetes.api.model",
            "apps/v1", "io.fabric8.kubernetes.api.model.apps",
            "batch/v1", "io.fabric8.kubernetes.api.model.batch.v1",
            "networking.k8s.io/v1", "io.fabric8.kubernetes.api.model.networking.v1",
            "policy/v1", "io.fabric8.kubernetes.api.model.policy.v1",
            "monitoring.coreos.com/v1", "io.fabric8.openshift.api.model.monitoring.v1");

    private static final ObjectMapper STRICT = strict();

    private static ObjectMapper strict() {
        JsonMapper.Builder mapper = JsonMapper.builder()
                .configureForJackson2()
                .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
                .annotationIntrospector(new JacksonAnnotationIntrospector() {
                    private static final long serialVersionUID = 1;

                    /** The classes would collect unknown fields. */
                    @Override
                    public Boolean hasAnySetter(MapperConfig<?> config, Annotated member) {
                        return false;
                    }
                });
        // As an environment variable whose value is true, without quotes.
        for (var shape : List.of(CoercionInputShape.Boolean, CoercionInputShape.Integer, CoercionInputShape.Float)) {
            mapper.withCoercionConfig(LogicalType.Textual, text -> text.setCoercion(shape, CoercionAction.Fail));
        }
        return mapper.build();
    }

    private static void read(JsonNode resource) throws IOException, ClassNotFoundException {
        String schema = PACKAGES.get(resource.path("apiVersion").asString()) + "."
                + resource.path("kind").asString();
        STRICT.treeToValue(resource, Class.forName(schema));
    }

    @Test
    @DisplayName("Kubernetes knows every field")
    void everyManifestFollowsItsSchema() throws Exception {
        List<KubernetesResource> all = new ArrayList<>(KubernetesResource.ofFirstRelease());
        all.addAll(KubernetesResource.ofBase());
        all.addAll(KubernetesResource.in(Path.of("../../docs/examples/orders/deployment.yaml")));
        assertTrue(all.size() > 10);
        for (KubernetesResource manifest : all) {
            assertDoesNotThrow(() -> read(manifest.content()), manifest.toString());
        }
    }

    @Test
    @DisplayName("a misspelt field and a value of another type are found")
    void mistakesAreFound() throws Exception {
        KubernetesResource nodes = KubernetesResource.in(KubernetesResource.BASE.resolve("nodes.yaml"))
                .getFirst();
        ObjectNode container = (ObjectNode) nodes.container();
        container.put("imagePullPolicyy", "Always");
        assertThrows(UnrecognizedPropertyException.class, () -> read(nodes.content()));
        container.remove("imagePullPolicyy");
        ((ObjectNode) container.at("/env/1")).set("value", BooleanNode.TRUE);
        assertThrows(MismatchedInputException.class, () -> read(nodes.content()));
    }

    @Test
    @DisplayName("the component backups-claim adopts the existing claim, and the documented restore spares it")
    void theBackupsSurvivePruningAndARestore() throws IOException {
        KubernetesResource plain = KubernetesResource.in(KubernetesResource.BASE.resolve("backups-claim.yaml"))
                .getFirst();
        KubernetesResource kept = KubernetesResource.in(KubernetesResource.BASE.resolve("backups-claim/claim.yaml"))
                .getFirst();
        assertEquals(plain.name(), kept.name());
        assertEquals(plain.content().path("spec"), kept.content().path("spec"));

        String label =
                kept.content().at("/metadata/labels").propertyNames().iterator().next();
        assertEquals(
                List.of("$ kubectl delete -k . --selector '!" + label + "'"),
                Files.readAllLines(KubernetesResource.DOCKER.resolve("README.md")).stream()
                        .filter(line -> line.startsWith("$ kubectl delete -k"))
                        .toList());
    }

    @Test
    @DisplayName("each kustomization names all files beside it")
    void noFileIsForgotten() throws Exception {
        try (Stream<Path> files = Files.walk(KubernetesResource.BASE)) {
            for (Path file : files.filter(path -> path.endsWith(KubernetesResource.KUSTOMIZATION))
                    .toList()) {
                List<String> named = new ArrayList<>();
                KubernetesResource.in(file)
                        .getFirst()
                        .content()
                        .path("resources")
                        .forEach(name -> named.add(name.asString("")));
                try (Stream<Path> beside = Files.list(file.resolveSibling(""))) {
                    List<String> there = beside.filter(path -> Files.isRegularFile(path) && !path.equals(file))
                            // kubectl delete -k must not reach the backups.
                            .filter(path -> !path.endsWith("backups-claim.yaml"))
                            .map(path -> path.getFileName().toString())
                            .sorted()
                            .toList();
                    assertEquals(there, named.stream().sorted().toList(), file.toString());
                }
            }
        }
    }
}
