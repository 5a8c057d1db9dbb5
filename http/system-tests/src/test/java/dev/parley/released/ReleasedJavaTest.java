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
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Programs that were compiled against the released Java client or extension interfaces must keep working. After a release,
 * {@code -Dreleased.java.record=/path/to/parley-client.jar,/path/to/parley.jar} records its signatures.
 */
final class ReleasedJavaTest {
    private static final Path SIGNATURES = Path.of("src/test/resources/released/java-signatures.txt");

    @BeforeAll
    static void record() throws IOException, ClassNotFoundException {
        String jars = System.getProperty("released.java.record", "");
        if (jars.isEmpty()) {
            return;
        }
        Path client = Path.of(jars.substring(0, jars.indexOf(',')));
        Path node = Path.of(jars.substring(jars.indexOf(',') + 1));
        URL[] classPath = {client.toUri().toURL(), node.toUri().toURL()};
        try (var loader = new URLClassLoader(classPath, ClassLoader.getPlatformClassLoader());
                var jar = new ZipFile(client.toFile())) {
            Stream<String> ofClient = jar.stream()
                    .map(ZipEntry::getName)
                    .filter(name -> name.matches("dev/parley/client/\\w+\\.class"))
                    .map(name -> name.replace(".class", "").replace('/', '.'));
            Stream<String> extensions = Stream.of(ConfigValidator.class, EventListener.class, ProcessFactory.class)
                    .map(Class::getName);
            Files.write(
                    SIGNATURES,
                    ReleasedJavaSignatures.of(
                            Stream.concat(ofClient, extensions).toList(), loader));
        }
    }

    @Test
    void everyReleasedSignatureIsStillThere() throws IOException, ClassNotFoundException {
        List<String> released = Files.readAllLines(SIGNATURES);
        Set<String> types = released.stream()
                .map(line -> line.substring(0, line.indexOf(':')))
                .collect(Collectors.toSet());
        Set<String> today = ReleasedJavaSignatures.of(types, getClass().getClassLoader());
        assertEquals(
                List.of(),
                released.stream().filter(line -> !today.contains(line)).toList());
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
