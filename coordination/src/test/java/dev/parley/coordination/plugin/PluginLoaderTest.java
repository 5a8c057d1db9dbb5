package dev.parley.coordination.plugin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.config.ConfigValidator;
import dev.parley.coordination.process.Kind;
import dev.parley.coordination.process.TestProcesses;
import dev.parley.coordination.process.kind.ProcessFactory;
import dev.parley.store.command.RestartPolicy;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.spi.ToolProvider;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The plug-ins are compiled here, so that none of their classes is on the class path. */
class PluginLoaderTest {
    private static final String FACTORY = ProcessFactory.class.getName();
    private static final String SOURCE = """
            import dev.parley.coordination.process.Kind;
            import java.util.*;

            public class Samples {
                public static class Base implements dev.parley.coordination.process.kind.ProcessFactory {
                    public String kind() { return "sample"; }
                    public List<Kind.Fault> faults(String json) { return List.of(new Kind.Fault("", Library.text())); }
                    public Work create(Instance instance) { Library.text(); return () -> {}; }
                }
                public static class Library { static String text() { return "from the library"; } }
                public static class Rule implements dev.parley.coordination.config.ConfigValidator {
                    public Optional<String> reasonAgainst(String path, String json) { return Optional.of(Library.text()); }
                }
                public static class Throwing extends Base { public Throwing() { throw new Error("no licence"); } }
                public static class Static extends Base { static int port = Integer.parseInt("x"); }
                public static class Hidden extends Base { private Hidden() {} }
                public static class Hanging extends Base { public Hanging() throws Exception { Thread.currentThread().join(); } }
                public static class Orphan extends Library {}
                public static class Cron extends Base { public String kind() { return "cron"; } }
                public static class Beat extends Base { public String kind() { return "heartbeat"; } }
                public static class Upper extends Base { public String kind() { return "Upper"; } }
                public static class Nameless extends Base { public String kind() { return null; } }
            }
            """;

    @TempDir
    static Path classes;

    @TempDir
    Path directory;

    @BeforeAll
    static void compile() throws IOException {
        Path source = Files.writeString(classes.resolve("Samples.java"), SOURCE);
        assertEquals(
                0,
                ToolProvider.findFirst("javac")
                        .orElseThrow()
                        .run(
                                System.out,
                                System.err,
                                "-proc:none",
                                "-cp",
                                System.getProperty("java.class.path"),
                                "-d",
                                classes.toString(),
                                source.toString(),
                                "../docs/examples/plugin/Greeter.java"));
    }

    private void jar(String name, Map<String, String> services, String... classNames) throws IOException {
        try (var zip = new ZipOutputStream(Files.newOutputStream(directory.resolve(name)))) {
            for (Map.Entry<String, String> service : services.entrySet()) {
                zip.putNextEntry(new ZipEntry("META-INF/services/" + service.getKey()));
                zip.write(service.getValue().getBytes(StandardCharsets.UTF_8));
            }
            for (String className : classNames) {
                zip.putNextEntry(new ZipEntry(className + ".class"));
                Files.copy(classes.resolve(className + ".class"), zip);
            }
        }
    }

    /** Loads {@code bad.jar} before a working plug-in, and checks that only the former fails. */
    private void assertOnlyBadJarFails(String cause) throws IOException {
        jar("good.jar", Map.of(FACTORY, "\uFEFF# The manual's example\r\nGreeter \r\n"), "Greeter");
        Plugins plugins = Plugins.load(directory);

        assertEquals(
                List.of("greeter"), plugins.kinds().stream().map(Kind::name).toList());
        assertEquals(1, plugins.failures());
        PluginStatus failure = plugins.statuses().getFirst();
        assertEquals(directory.resolve("bad.jar"), failure.file());
        assertTrue(failure.error().orElseThrow().contains(cause), failure::toString);
    }

    @ParameterizedTest
    @CsvSource({
        "Throwing, its constructor threw java.lang.Error: no licence",
        "Static, a static initializer threw java.lang.NumberFormatException",
        "Hidden, no public constructor",
        "Orphan, NoClassDefFoundError: Samples$Library",
        "Rule, Cannot cast Samples$Rule",
        "Cron, cron is built in",
        "Beat, two process kinds are named heartbeat",
        "Upper, was Upper",
        "Nameless, kind() returned null"
    })
    void aBrokenClassIsReportedWithItsCause(String name, String cause) throws IOException {
        jar("bad.jar", Map.of(FACTORY, "Samples$" + name), "Samples$Base", "Samples$" + name);
        assertOnlyBadJarFails(cause);
        assertEquals(List.of(), objections(directory));
    }

    private static List<String> objections(Path plugins) {
        return Plugins.load(plugins).validators().stream()
                .flatMap(validator -> validator.reasonAgainst("a", "1").stream())
                .toList();
    }

    private static void assertRejectsValues(Path plugins, String file) {
        List<String> objections = objections(plugins);
        assertTrue(objections.size() == 1 && objections.getFirst().contains(file), objections::toString);
    }

    @ParameterizedTest
    @CsvSource({
        "dev.parley.coordination.config.ConfigValidator, no JAR contains the class",
        "dev.parley.ConfigValidator, names no extension point"
    })
    void aValidatorThatIsNotLoadedRejectsEveryValue(String service, String cause) throws IOException {
        jar("bad.jar", Map.of(service, "Samples$Rule"));
        assertOnlyBadJarFails(cause);
        assertRejectsValues(directory, "bad.jar");
    }

    @Test
    void aSecondVersionOfAValidatorLeavesTheDecisionToTheFirst() throws IOException {
        for (String name : List.of("v1.jar", "v2.jar")) {
            jar(name, Map.of(ConfigValidator.class.getName(), "Samples$Rule"), "Samples$Rule", "Samples$Library");
        }
        assertEquals(List.of("from the library"), objections(directory));
    }

    @Test
    void aBrokenJarIsReportedWithItsCause() throws IOException {
        Files.writeString(directory.resolve("bad.jar"), "half a download");
        assertOnlyBadJarFails("not a readable JAR");
        assertRejectsValues(directory, "bad.jar");
    }

    @Test
    void aMistypedClassIsReported() throws IOException {
        jar("bad.jar", Map.of(FACTORY, "Greter"));
        assertOnlyBadJarFails("no JAR contains the class");
    }

    @Test
    void aMistypedInterfaceIsReported() throws IOException {
        jar("bad.jar", Map.of("dev.parley.ProcessFactory", "Greeter"));
        assertOnlyBadJarFails("names no extension point");
    }

    @Test
    void aMissingDirectoryIsReported() {
        assertEquals(1, Plugins.load(directory.resolve("mistyped")).failures());
        assertRejectsValues(directory.resolve("mistyped"), "mistyped");
    }

    @Test
    void aSecondVersionOfAPluginIsReported() throws IOException {
        jar("v1.jar", Map.of(FACTORY, "Greeter"), "Greeter");
        jar("v2.jar", Map.of(FACTORY, "Greeter"), "Greeter");
        assertEquals(
                Optional.of("v1.jar provides the same class"),
                Plugins.load(directory).statuses().getFirst().error());
    }

    @Test
    void aConstructorThatHangsIsAbandoned() throws IOException {
        jar("bad.jar", Map.of(FACTORY, "Samples$Hanging"), "Samples$Base", "Samples$Hanging");
        assertEquals(
                Optional.of("its constructor did not return within 50 ms"),
                new PluginLoader(Duration.ofMillis(50))
                        .load(directory)
                        .statuses()
                        .getFirst()
                        .error());
    }

    @Test
    void aPluginUsesALibraryNextToIt() throws IOException {
        jar("rule.jar", Map.of(ConfigValidator.class.getName(), "Samples$Rule"), "Samples$Rule");
        jar("library.jar", Map.of(), "Samples$Library");
        assertEquals(
                Optional.of("from the library"),
                Plugins.load(directory).validators().getFirst().reasonAgainst("a", "1"));
    }

    @Test
    void aLibraryThatIsMissedLaterFailsOnlyTheSpecificationOrTheStart() throws IOException {
        jar("sample.jar", Map.of(FACTORY, "Samples$Base"), "Samples$Base");
        Kind kind = Plugins.load(directory).kinds().getFirst();
        String cause = "java.lang.NoClassDefFoundError: Samples$Library";

        assertTrue(kind.faults("{}").getFirst().rule().endsWith(cause));
        var assignment = TestProcesses.assignment("p", "sample", "{}", 1, RestartPolicy.PERMANENT);
        assertEquals(
                cause,
                assertThrows(
                                Kind.StartFault.class,
                                () -> kind.start(assignment, TestProcesses.NO_EFFECTS, (stream, line) -> {}))
                        .getMessage());
    }
}
