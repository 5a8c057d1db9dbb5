package dev.parley.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.coordination.config.ConfigValidator;
import dev.parley.coordination.hook.EventListener;
import dev.parley.coordination.process.kind.ProcessFactory;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Programs that were compiled against the released Java libraries or extension interfaces must keep working. */
final class ReleasedJavaTest {
    private static final String SIGNATURES = "java-signatures.txt";
    private static final String DECLARATIONS = "java-declarations.txt";

    @BeforeAll
    static void record() throws IOException, ClassNotFoundException {
        if (Recordings.releaseToRecord().isEmpty()) {
            return;
        }
        Path client = Recordings.cloneToRecord().resolve("http/client/target/classes");
        Path node = Recordings.cloneToRecord().resolve("http/target/parley.jar");
        URL[] classPath = {client.toUri().toURL(), node.toUri().toURL()};
        try (var loader = new URLClassLoader(classPath, ClassLoader.getPlatformClassLoader());
                Stream<Path> files = Files.list(client.resolve("dev/parley/client"))) {
            Stream<String> ofClient = files.map(file -> file.getFileName().toString())
                    .filter(name -> name.matches("\\w+\\.class"))
                    .map(name -> "dev.parley.client." + name.replace(".class", ""));
            Stream<String> extensions = Stream.of(ConfigValidator.class, EventListener.class, ProcessFactory.class)
                    .map(Class::getName);
            Recordings.addToList(
                    SIGNATURES,
                    ReleasedJavaSignatures.of(
                            Stream.concat(ofClient, extensions).toList(), loader));
        }
    }

    @Test
    void everyReleasedSignatureIsStillThere() throws ClassNotFoundException {
        List<String> released = Recordings.list(SIGNATURES);
        Set<String> types = released.stream()
                .map(line -> line.substring(0, line.indexOf(':')))
                .collect(Collectors.toSet());
        Set<String> today = ReleasedJavaSignatures.of(types, getClass().getClassLoader());
        assertEquals(
                List.of(),
                released.stream().filter(line -> !today.contains(line)).toList());
    }

    @Test
    @Tag("extended")
    void theStarterAndTheTestLibraryKeepTheirDeclarations() throws IOException {
        if (Recordings.releaseToRecord().isPresent()) {
            Recordings.addToList(DECLARATIONS, JavaDeclarations.in(Recordings.cloneToRecord()));
        }
        assertEquals(List.of(), Recordings.missing(DECLARATIONS, JavaDeclarations.in(Path.of("../.."))));
    }

    /** A new method of these interfaces needs a default, because existing extensions do not implement it. */
    @Test
    void extensionsNeedNoFurtherMethods() {
        assertEquals(List.of("reasonAgainst"), abstractMethods(ConfigValidator.class));
        assertEquals(List.of("happened"), abstractMethods(EventListener.class));
        assertEquals(List.of("create", "faults", "kind"), abstractMethods(ProcessFactory.class));
        assertEquals(List.of("run"), abstractMethods(ProcessFactory.Work.class));
    }

    private static List<String> abstractMethods(Class<?> type) {
        return Stream.of(type.getMethods())
                .filter(method -> Modifier.isAbstract(method.getModifiers()))
                .map(Method::getName)
                .sorted()
                .toList();
    }
}
