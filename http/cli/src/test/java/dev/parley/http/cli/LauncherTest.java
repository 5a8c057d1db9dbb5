package dev.parley.http.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.command.EntryCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script {@code parley}, copied to where there is nothing to build. */
final class LauncherTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String TRAINING_STAMP = "parley-25.aot.tried";

    @TempDir
    Path directory;

    /** Runs what follows it as another user; empty for the user of the test. */
    private List<String> asUser = List.of();

    @Test
    void withoutASuitableJdkItSaysWhatIsThereAndWhatIsNeeded() throws Exception {
        String needed = "; JDK 25 or newer is required";
        assertEquals(
                List.of("parley: PARLEY_JAVA_HOME is /nowhere, which contains no JDK" + needed),
                run(70, Map.of("PARLEY_JAVA_HOME", "/nowhere"), "dev"));
        assertEquals(
                List.of("parley: PARLEY_JAVA_HOME points to JDK 24" + needed),
                run(70, Map.of("PARLEY_JAVA_HOME", jdk("24.0.2").toString()), "dev"));
    }

    @Test
    void ifEveryJdkIsTooOldNeitherAStartNorMavenBuildsAnything() throws Exception {
        // A test cannot hide the machine's own JDKs, so this copy of the launcher needs a version that none of them
        // has.
        executable(
                directory.resolve("parley"),
                Files.readString(Path.of("../../parley")).replaceFirst("java_needed=\\d+", "java_needed=99"));
        executable(directory.resolve("mvnw"), Files.readString(Path.of("../../mvnw")));
        Map<String, String> environment = Map.of("JAVA_HOME", jdk("98.0.1").toString(), "PARLEY_JAVA_HOME", "");
        List<String> refusal = List.of(
                "parley: JDK 99 or newer is required, but only JDK 98 was found; install one, or set JAVA_HOME");

        assertEquals(refusal, run(70, environment, "dev"));
        var maven = new ProcessBuilder(directory.resolve("mvnw").toString(), "verify").redirectErrorStream(true);
        maven.environment().putAll(environment);
        assertEquals(refusal, outputOf(maven.start(), 70));
    }

    @Test
    void itFindsTheJdksOfMacOsAndSdkman() throws Exception {
        Map<String, String> environment =
                Map.of("HOME", directory.toString(), "JAVA_HOME", jdk("17.0.9").toString(), "SDKMAN_DIR", "");
        // These versions are newer than any real JDK of this machine.
        int version = 98;
        for (String place :
                List.of(".sdkman/candidates/java/tem", "Library/Java/JavaVirtualMachines/tem.jdk/Contents/Home")) {
            Path home = directory.resolve(place);
            Files.createDirectories(home.getParent());
            Files.move(jdk(version++ + ".0.1"), home);

            assertEquals(List.of(home.toString()), run(0, environment, "--print-build-jdk"));
        }
    }

    @Test
    void aBuildUsesJavaHomeUnlessThatHasNoCompiler() throws Exception {
        Path newest =
                Files.createDirectories(directory.resolve("candidates/java")).resolve("tem");
        Files.move(jdk("99.0.1"), newest);
        Path chosen = jdk("25.0.1");
        Map<String, String> environment = Map.of("SDKMAN_DIR", directory.toString(), "JAVA_HOME", chosen.toString());

        assertEquals(List.of(chosen.toString()), run(0, environment, "--print-build-jdk"));
        Files.delete(chosen.resolve("bin/javac"));
        assertEquals(List.of(newest.toString()), run(0, environment, "--print-build-jdk"));
    }

    @Test
    void macOsGetsNeitherALocaleNorAnOptionThatItLacks() throws Exception {
        jar();
        String trim = "-XX:TrimNativeHeapInterval=60000";

        List<String> words =
                run(0, Map.of("PARLEY_JAVA_HOME", jdk("25.0.1").toString(), "OSTYPE", "darwin24", "LC_ALL", "C"), "kv");

        assertEquals("LC_ALL=en_US.UTF-8", words.getLast());
        assertFalse(words.contains(trim));
        assertTrue(words("", "kv").contains(trim));
    }

    @Test
    void itBecomesTheJvmWithTheJarAndTheWordsGiven() throws Exception {
        Path jar = jar();

        List<String> words = words("-Xmx1g -Da=*\r", "kv", "a b", "@a");

        assertEquals(
                List.of(
                        "-Xmx1g",
                        "-Da=*",
                        "-cp",
                        jar.toRealPath().toString(),
                        Main.class.getName(),
                        "kv",
                        "a b",
                        "@a",
                        "LC_ALL=C.UTF-8"),
                words.subList(words.indexOf("-Xmx1g"), words.size()));
        assertTrue(words.contains("-Xmx384m") && words.indexOf("-Xmx384m") < words.indexOf("-Xmx1g"), words.toString());
        assertTrue(words.contains("-Xlog:all=warning:stderr"), words.toString());
    }

    @Test
    void optionsOfTheUserReplaceThoseThatTheJvmDoesNotTakeBesideThem() throws Exception {
        jar();

        List<String> small = words("-Xmx200m", "kv");
        assertEquals(
                List.of("-Xmx200m"),
                small.stream().filter(word -> word.startsWith("-Xm")).toList());
        List<String> other = words("-XX:+UseG1GC", "kv");
        assertEquals(
                List.of("-XX:+UseG1GC"),
                other.stream().filter(word -> word.endsWith("GC")).toList());
    }

    @Test
    void theCommandChoosesTheFlagsAndItsArgumentsDoNot() throws Exception {
        jar();
        String quickCompiler = "-XX:TieredStopAtLevel=1";

        assertFalse(words("", "node").contains(quickCompiler));
        assertFalse(words("", "--endpoint", "a:1", "--json", "backup", "file").contains(quickCompiler));
        assertFalse(words("", "audit", "verify").contains(quickCompiler));
        assertTrue(words("", "kv", "put", "dev", "a node b").contains(quickCompiler));
        assertTrue(
                words("", "-o", "node", "lock", "a", "--", "node", "server.js").contains(quickCompiler));
        List<String> run = words("", "run", "orders", "--env", "dev", "--", "node", "server.js");
        assertTrue(run.contains(quickCompiler) && run.contains("-Xms6m"), run.toString());
    }

    @Test
    void runKeepsTheProgramsJavaOptionsAwayFromItsOwnJvm() throws Exception {
        jar();
        Path home = jdk("25.0.1");
        executable(home.resolve("bin/java"), "#!/bin/sh\nenv\n");
        String agent = "JAVA_TOOL_OPTIONS=-javaagent:a.jar";

        List<String> variables = run(
                0,
                Map.of("PARLEY_JAVA_HOME", home.toString(), "JAVA_TOOL_OPTIONS", "-javaagent:a.jar", "LC_ALL", "C"),
                "run");

        assertFalse(variables.contains(agent));
        assertTrue(variables.containsAll(List.of("PARLEY_SAVED_" + agent, "PARLEY_SAVED_LC_ALL=C")));
    }

    @Test
    void aCopyOfWhatIsBuiltIsNotBuiltAgainAndAChangeIs() throws Exception {
        Path source =
                Files.createDirectories(directory.resolve("store/src/main")).resolve("A.java");
        Files.writeString(source, "class A {}");
        Files.writeString(directory.resolve("pom.xml"), "<project>\n  <version>1.2</version>\n</project>\n");
        executable(directory.resolve("mvnw"), "#!/bin/sh\necho '[ERROR] built'\nexit 1\n");
        Path jar = jar();
        var later = Files.getLastModifiedTime(jar).toInstant().plus(Duration.ofDays(1));
        Files.setLastModifiedTime(jar, FileTime.from(later));
        words("", "kv");

        Files.setLastModifiedTime(source, FileTime.from(later.plusSeconds(10)));
        assertTrue(words("", "kv").contains("kv"));

        Files.writeString(source, "class B {}");
        Files.setLastModifiedTime(source, FileTime.from(later.plusSeconds(20)));
        Map<String, String> environment =
                Map.of("PARLEY_JAVA_HOME", jdk("25.0.1").toString());
        assertTrue(run(70, environment, "kv").contains("[ERROR] built"));
        for (String file :
                List.of("http/cli/src/build/commit", "store/src/main/java/dev/parley/store/command/EntryCodec.java")) {
            Files.createDirectories(directory.resolve(file).getParent());
            Files.copy(Path.of("../..", file), directory.resolve(file));
        }
        assertEquals(
                List.of("parley 1.2", "commit unknown", "format level " + EntryCodec.FORMAT_LEVEL),
                run(0, environment, "--version"));
    }

    @Test
    void nodesThatStartWhileOneOfThemBuildsAllRunWhatIsBuilt() throws Exception {
        Files.writeString(directory.resolve("pom.xml"), "<project/>");
        Path jar = jar();
        Path half = directory.resolve("half");
        Path rest = directory.resolve("rest");
        executable(directory.resolve("mvnw"), """
                #!/bin/sh
                echo half >http/target/parley.jar
                touch half
                until [ -e rest ]; do sleep 0.01; done
                echo whole >http/target/parley.jar
                """);
        Path home = jdk("25.0.1");
        // It runs until its standard input ends.
        executable(home.resolve("bin/java"), "#!/bin/sh\nwhile [ \"$1\" != -jar ]; do shift; done\ncat \"$2\" -\n");
        Files.setLastModifiedTime(jar, FileTime.fromMillis(0));

        List<Process> nodes = new java.util.ArrayList<>();
        try (var formerJar = Files.newBufferedReader(jar)) {
            nodes.add(start(Map.of("PARLEY_JAVA_HOME", home.toString()), "node"));
            Awaitility.await().until(() -> Files.exists(half));
            assertEquals("", formerJar.lines().collect(Collectors.joining()), "for nodes that run already");
            nodes.add(start(Map.of("PARLEY_JAVA_HOME", home.toString()), "node"));
            nodes.add(start(Map.of("PARLEY_JAVA_HOME", home.toString()), "node"));
            Files.createFile(rest);
            for (Process node : nodes) {
                var output = assertTimeoutPreemptively(TIMEOUT, () -> node.inputReader()
                        .lines()
                        .filter(line -> line.equals("half") || line.equals("whole"))
                        .findFirst());
                assertEquals(Optional.of("whole"), output);
            }
        } finally {
            for (Process node : nodes) {
                node.getOutputStream().close();
            }
        }
    }

    @Test
    void theFirstStartWaitsForNothingAndLaterOnesHaveACache() throws Exception {
        backdate(jar());
        Path made = directory.resolve("http/target").toRealPath();
        Files.delete(made.resolve(TRAINING_STAMP));
        // The background training starts through nice. This replacement holds it back, because it could otherwise
        // finish before the first start looks for a cache. It also keeps the priority, so the training cannot starve.
        Path tools = Files.createDirectory(directory.resolve("tools"));
        Path hold = Files.createFile(tools.resolve("nice.hold"));
        executable(tools.resolve("nice"), """
                #!/bin/sh
                while [ -e "$0.hold" ]; do sleep 0.05; done
                shift 2
                exec "$@"
                """);
        Map<String, String> environment =
                Map.of("PARLEY_JAVA_HOME", jdk("25.0.1").toString(), "PATH", tools + ":" + System.getenv("PATH"));
        String usesCache = "-XX:AOTCache=" + made.resolve("parley-25.aot");

        List<String> firstStart = assertTimeoutPreemptively(TIMEOUT, () -> run(0, environment, "dev"));
        assertFalse(firstStart.contains(usesCache));
        Files.delete(hold);
        Awaitility.await().atMost(TIMEOUT).until(() -> {
            try (var files = Files.list(made)) {
                List<String> names =
                        files.map(file -> file.getFileName().toString()).toList();
                return names.contains("parley-25.aot") && names.stream().noneMatch(name -> name.startsWith("training"));
            }
        });
        assertTrue(run(0, environment, "dev").contains(usesCache));
        String usesThatOfCommands = "-XX:AOTCache=" + made.resolve("parley-25-commands.aot");
        assertTrue(run(0, environment, "kv").contains(usesThatOfCommands));
        jar();
        assertFalse(run(0, environment, "kv").contains(usesThatOfCommands));
    }

    @Test
    void machineCodeIsNeitherCachedNorTakenFromACache() throws Exception {
        String option = "-XX:-AOTAdapterCaching";
        Path cache = backdate(jar()).resolveSibling("parley-25.aot");
        Map<String, String> environment =
                Map.of("PARLEY_JAVA_HOME", jdk("25.0.1").toString());

        run(0, environment, "train");

        // The node's training gets the command line of the commands' training after two hyphens.
        String[] trainings = Files.readString(cache).split(" -- ", 2);
        assertTrue(trainings[0].contains(option) && trainings[1].contains(option));
        for (String command : List.of("node", "kv", "run")) {
            assertTrue(run(0, environment, command).contains(option), command);
        }
    }

    @Test
    void whoMayNotWriteBesideTheJarHasACacheOfItsOwn() throws Exception {
        Path made = backdate(jar()).getParent();
        Path own = Files.createDirectory(directory.resolve("own"));
        Map<String, String> environment =
                Map.of("PARLEY_JAVA_HOME", jdk("25.0.1").toString(), "XDG_CACHE_HOME", own.toString());
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.setPosixFilePermissions(own, PosixFilePermissions.fromString("rwxrwxrwx"));
        Files.setPosixFilePermissions(made, PosixFilePermissions.fromString("r-xr-xr-x"));
        if (Files.isWritable(made)) { // the superuser may write anywhere
            asUser = List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups");
        }

        run(0, environment, "train");
        List<String> words = run(0, environment, "dev");

        assertTrue(
                words.stream().anyMatch(word -> word.startsWith("-XX:AOTCache=" + own + "/parley/")), words.toString());
    }

    /** The stamp keeps a node's start from beginning a training, which would outlive the test. */
    private Path jar() throws IOException {
        Path jar = Files.createDirectories(directory.resolve("http/target")).resolve("parley.jar");
        Files.setLastModifiedTime(
                Files.writeString(jar.resolveSibling(TRAINING_STAMP), ""),
                FileTime.from(Instant.now().plus(Duration.ofDays(30))));
        return Files.writeString(jar, "");
    }

    /** A cache must be strictly newer than its jar, but files written within one clock tick can have the same time. */
    private static Path backdate(Path jar) throws IOException {
        return Files.setLastModifiedTime(jar, FileTime.fromMillis(0));
    }

    /** One that prints what it is given, a word a line, and the locale; and makes a cache when it is to. */
    private Path jdk(String version) throws IOException {
        Path home = directory.resolve("jdk " + version);
        Files.createDirectories(home.resolve("bin"));
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
        backdate(home.resolve("release"));
        executable(home.resolve("bin/javac"), "");
        executable(home.resolve("bin/java"), """
            #!/bin/sh
            for word; do
              echo "$word"
              case "$word" in -XX:AOTCacheOutput=*) echo "$@" >"${word#*=}" ;; esac
            done | tr '\\r' '?'
            echo "LC_ALL=$LC_ALL"
            """);
        return home;
    }

    private List<String> words(String options, String... arguments) throws Exception {
        return run(
                0,
                Map.of("PARLEY_JAVA_HOME", jdk("25.0.1").toString(), "PARLEY_JAVA_OPTIONS", options, "LC_ALL", "C"),
                arguments);
    }

    private List<String> run(int exitCode, Map<String, String> environment, String... words) throws Exception {
        return outputOf(start(environment, words), exitCode);
    }

    private static List<String> outputOf(Process process, int exitCode) throws InterruptedException {
        List<String> lines = process.inputReader().lines().toList();
        assertEquals(exitCode, process.waitFor(), lines.toString());
        return lines;
    }

    private Process start(Map<String, String> environment, String... words) throws IOException {
        Path script = directory.resolve("parley");
        // Writing it again would truncate it under a shell that is still reading it.
        if (!Files.exists(script)) {
            executable(script, Files.readString(Path.of("../..", "parley")));
            Files.createDirectories(directory.resolve(".mvn/build"));
            for (String helper : List.of(".mvn/build/checkout", ".mvn/build/lock", ".mvn/build/heartbeat")) {
                executable(directory.resolve(helper), Files.readString(Path.of("../..", helper)));
            }
        }
        var command = new java.util.ArrayList<>(asUser);
        command.add(script.toString());
        command.addAll(List.of(words));
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment()
                .keySet()
                .removeIf(name -> name.endsWith("JAVA_OPTIONS") || name.equals("JAVA_TOOL_OPTIONS"));
        // The launcher then takes the same decisions on every system.
        builder.environment().put("OSTYPE", "linux-gnu");
        builder.environment().putAll(environment);
        return builder.start();
    }

    private static void executable(Path file, String content) throws IOException {
        Files.writeString(file, content);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    @Test
    void onlyAProductionNodeSizesItsHeapFromTheMachine() throws Exception {
        jar();

        List<String> node = words("", "node");
        assertTrue(node.contains("-XX:MaxRAMPercentage=50"), node::toString);
        assertTrue(node.stream().noneMatch(word -> word.startsWith("-Xm")), node::toString);
        assertTrue(words("", "dev").contains("-Xmx384m"));
        assertTrue(words("", "cluster").contains("-Xmx384m"));
        assertFalse(words("-XX:MaxRAMPercentage=80", "node").contains("-XX:ErgoHeapSizeLimit=4g"));
    }

    @Test
    void aNodeStartsWithASmallHeapUnlessTheUserChoseItsSizeOrCollector() throws Exception {
        jar();

        assertTrue(words("", "node").contains("-XX:NewSize=48m"));
        assertTrue(words("-Xmx512m", "node").contains("-XX:NewSize=48m"));
        assertFalse(words("-Xms2g", "node").contains("-XX:NewSize=48m"));
        assertFalse(words("-XX:+UseG1GC", "node").contains("-XX:NewSize=48m"));
    }

    @Test
    void aHeapSizeInTheVariablesOfTheJvmWins() throws Exception {
        jar();

        List<String> words =
                run(0, Map.of("PARLEY_JAVA_HOME", jdk("25.0.1").toString(), "JAVA_TOOL_OPTIONS", "-Xmx1g"), "dev");

        assertTrue(words.indexOf("-Xmx1g") > words.indexOf("-Xmx384m"), words::toString);
    }
}
