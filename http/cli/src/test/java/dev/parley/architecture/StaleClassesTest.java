package dev.parley.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code .ci/test} must recompile every class that an edit can affect, and should recompile no other. */
@Tag("slow")
final class StaleClassesTest {
    private static final String LIMITS = "base/src/main/java/Limits.java";
    private static final String BASE_TEST = "base/src/test/java/BaseTest.java";
    private static final String USER = "user/src/main/java/User.java";
    private static final String USER_TEST = "user/src/test/java/UserTest.java";
    private static final String UNRELATED = "unrelated/src/main/java/Unrelated.java";
    private static final List<String> SOURCES = List.of(LIMITS, BASE_TEST, USER, USER_TEST, UNRELATED);
    private static final List<String> LIMITS_AND_DEPENDENTS = List.of(LIMITS, BASE_TEST, USER, USER_TEST);

    private static URLClassLoader tool;

    @TempDir
    Path repository;

    private long edits;

    @BeforeAll
    static void compileTool(@TempDir Path classes) throws IOException {
        String[] arguments = {"-proc:none", "-d", classes.toString(), "../../.mvn/build/StaleClasses.java"};
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments));
        tool = new URLClassLoader(new URL[] {classes.toUri().toURL()});
    }

    @AfterAll
    static void closeTool() throws IOException {
        tool.close();
    }

    @BeforeEach
    void buildThreeModules() throws Exception {
        write("pom.xml", "<module>base</module>\n<module>user</module>\n<module>unrelated</module>");
        write("base/pom.xml", "  <artifactId>base</artifactId>");
        write("user/pom.xml", "  <artifactId>user</artifactId>\n      <artifactId>base</artifactId>");
        write("unrelated/pom.xml", "  <artifactId>unrelated</artifactId>");
        for (String source : SOURCES) {
            write(source, "class Empty {}");
        }
        write(LIMITS, """
                import java.util.List;
                import java.util.Set;

                /** Comment. */
                public class Limits extends Object {
                    private static final int KILOBYTE = 1024;
                    public static final int MAX = 2 * KILOBYTE;
                    public static final String NAME = "limits";
                    static final Object LOCK = new Object();

                    enum Unit { BYTES }

                    record Range(int from) {}

                    public List<String> names(int count) { return helper(Set.of()); }

                    private List<String> helper(Object input) { return null; }
                }
                """);
        assertEquals(SOURCES, build());
    }

    @Test
    void nothingIsStaleWithoutAnEdit() throws Exception {
        assertEquals(List.of(), build());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            return null          | return List.of()
            Comment              | Other comment
            Object input         | Set<String> input
            import java.util.Set | import other.Set
            new Object()         | new int[0]
            """)
    void anEditThatCallersCannotSeeAffectsOneFile(String before, String after) throws Exception {
        edit(LIMITS, before, after);
        assertEquals(List.of(LIMITS), build());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            int count             | long count
            public List           | List
            1024                  | 1000
            = "limits"            | = "bounds"
            import java.util.List | import other.List
            BYTES                 | BYTES, BITS
            int from              | long from
            extends Object        | extends Thread
            enum Unit             | private Limits() {} enum Unit
            """)
    void aChangedDeclarationAffectsAllDependents(String before, String after) throws Exception {
        edit(LIMITS, before, after);
        assertEquals(LIMITS_AND_DEPENDENTS, build());
    }

    @Test
    void aChangedTestAffectsOnlyTests() throws Exception {
        edit(BASE_TEST, "{}", "{ void added() {} }");
        assertEquals(List.of(BASE_TEST, USER_TEST), build());
    }

    @Test
    void aDeletedSourceLosesItsClass() throws Exception {
        Files.delete(repository.resolve(LIMITS));
        assertEquals(LIMITS_AND_DEPENDENTS, build());
    }

    @Test
    void changedLibrariesAndProtocolsAffectAllDependents() throws Exception {
        edit("base/pom.xml", "</artifactId>", "</artifactId>\n<version>2</version>");
        assertEquals(LIMITS_AND_DEPENDENTS, build());
        write("base/src/main/proto/base.proto", "message Added {}");
        assertEquals(LIMITS_AND_DEPENDENTS, build());
    }

    @Test
    void aSyntaxErrorNeitherCostsACompilationNorHidesAChange() throws Exception {
        edit(LIMITS, "(int count)", "(long count");
        assertEquals(List.of(LIMITS), build());
        edit(LIMITS, "(long count", "(long count)");
        assertEquals(LIMITS_AND_DEPENDENTS, build());
    }

    /** Runs the tool, creates the missing class files as Maven would, and returns their sources. */
    private List<String> build() throws Exception {
        Object arguments = new String[] {repository.toString()};
        tool.loadClass("build.StaleClasses").getMethod("main", String[].class).invoke(null, arguments);
        List<String> stale = SOURCES.stream()
                .filter(source -> !Files.exists(repository.resolve(classFile(source))))
                .toList();
        for (String source : stale) {
            write(classFile(source), "");
        }
        return stale;
    }

    private static String classFile(String source) {
        return source.replace("src/main/java", "target/quick/classes")
                .replace("src/test/java", "target/quick/test-classes")
                .replace(".java", ".class");
    }

    /** The edited file gets a time in the past, as if it had been restored from a copy. */
    private void edit(String name, String before, String after) throws IOException {
        String text = Files.readString(repository.resolve(name));
        assertTrue(text.contains(before), before);
        write(name, text.replace(before, after));
        Files.setLastModifiedTime(repository.resolve(name), FileTime.fromMillis(1000 * ++edits));
    }

    private void write(String name, String text) throws IOException {
        Path file = repository.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
