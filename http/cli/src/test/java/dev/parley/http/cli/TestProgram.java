package dev.parley.http.cli;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * The program under test as processes run it, with a cache of its loaded and linked classes. That more than halves the processor time of a
 * start, and the tests start hundreds of nodes. The JVM makes such caches of JARs only, so directories of classes are packed.
 *
 * @param classPath JARs
 * @param cache of the JVM; without it, as on JDKs before 25, the program starts as well, only slower
 */
public record TestProgram(String classPath, Path cache) {
    /** Of the option that uses the cache. */
    static final String CACHE = "-XX:AOTCache=";

    private static final Path DIRECTORY = Path.of("target", "test-program").toAbsolutePath();

    /** The same for all test processes of a build. */
    static final TestProgram CURRENT = make();

    private static TestProgram make() {
        try {
            Files.createDirectories(DIRECTORY);
            try (var channel =
                    FileChannel.open(DIRECTORY.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                FileLock lock = channel.lock();
                try {
                    return makeAlone();
                } finally {
                    lock.release();
                }
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static TestProgram makeAlone() throws IOException {
        boolean changed = false;
        List<String> jars = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(System.getProperty("path.separator"))) {
            Path path = Path.of(entry).toAbsolutePath();
            if (Files.isDirectory(path)) {
                Path jar = DIRECTORY.resolve(jars.size() + ".jar");
                changed |= pack(path, jar);
                path = jar;
            }
            if (Files.exists(path)) {
                jars.add(path.toString());
            }
        }
        var program = new TestProgram(
                String.join(System.getProperty("path.separator"), jars), DIRECTORY.resolve("classes.aot"));
        if (changed || !Files.exists(program.cache)) {
            program.train();
        }
        return program;
    }

    /** @return whether the JAR is another one than before */
    private static boolean pack(Path directory, Path jar) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(directory)) {
            files = all.filter(Files::isRegularFile).sorted().toList();
        }
        String content = checksums(files);
        Path list = Path.of(jar + ".list");
        if (Files.exists(list) && Files.exists(jar) && Files.readString(list).equals(content)) {
            return false;
        }
        try (OutputStream out = Files.newOutputStream(jar);
                var zip = new ZipOutputStream(out)) {
            zip.setLevel(0);
            for (Path file : files) {
                zip.putNextEntry(new ZipEntry(directory.relativize(file).toString()));
                Files.copy(file, zip);
            }
        }
        Files.writeString(list, content);
        return true;
    }

    /** Every build writes some files anew, so modification times would repeat the training although nothing has changed. */
    private static String checksums(List<Path> files) throws IOException {
        var lines = new StringBuilder();
        for (Path file : files) {
            var checksum = new CRC32();
            checksum.update(Files.readAllBytes(file));
            lines.append(file).append(' ').append(checksum.getValue()).append('\n');
        }
        return lines.toString();
    }

    /** A short life of a node, from which the JVM learns what the others will load. */
    private void train() throws IOException {
        Files.deleteIfExists(cache);
        Path data = Files.createTempDirectory(DIRECTORY, "data");
        List<String> command =
                new ArrayList<>(java(List.of("-XX:AOTCacheOutput=" + cache, "-XX:+BytecodeVerificationRemote")));
        command.addAll(List.of(
                "train", "--data", data.toString(), "--port", Integer.toString(dev.parley.http.TestPorts.free(3))));
        Process training = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(DIRECTORY.resolve("training.log").toFile())
                .start();
        training.onExit().join();
    }

    /** The words before those of the command line. */
    List<String> java() {
        // The JVM's own archive was made without our options, which is reported as if it were an error.
        return java(Files.exists(cache) ? List.of(CACHE + cache, "-Xlog:cds=off", "-Xlog:aot=off") : List.of());
    }

    private List<String> java(List<String> options) {
        List<String> command = jvm();
        command.addAll(options);
        command.addAll(List.of("-cp", classPath, Main.class.getName()));
        return command;
    }

    /** The command that runs a class, with the cache if the class path is that of the tests. */
    public static List<String> java(String classPath, String main) {
        List<String> command;
        if (classPath.equals(System.getProperty("java.class.path"))) {
            command = CURRENT.java();
            command.removeLast();
        } else {
            command = jvm();
            command.addAll(List.of("-cp", classPath));
        }
        command.add(main);
        return command;
    }

    private static List<String> jvm() {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(argument -> argument.startsWith("--"))
                .forEach(command::add);
        command.addAll(List.of(
                "-Xmx256m",
                "-XX:+UseSerialGC",
                // These processes live for seconds, which is too short for JIT optimizations to pay off.
                "-XX:+IgnoreUnrecognizedVMOptions",
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:TieredStopAtLevel=1",
                "-XX:C1MaxInlineLevel=2",
                "-XX:C1MaxInlineSize=20",
                "-XX:-AOTReplayTraining",
                "-XX:ArchiveRelocationMode=0",
                "-XX:-BytecodeVerificationRemote",
                "-XX:-UsePerfData",
                "-XX:MetaspaceSize=128m",
                "-XX:+UseTransparentHugePages",
                "-Xlog:pagesize=off")); // not every system has them
        return command;
    }
}
