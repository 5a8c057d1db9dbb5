package dev.parley.consistency.cluster;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * What a node is made of.
 *
 * @param java the {@code java} program for local processes
 * @param jar the release for local processes
 * @param overlay classes that take precedence over those of the release and make the node wrong on purpose; none for the right build
 * @param image the release for containers
 */
public record NodeBuild(Path java, Path jar, Optional<Path> overlay, String image) {
    /** The image that docker/build makes for tests. */
    public static final String IMAGE = "parley:test";

    /** The jar that Maven builds, relative to the checkout. */
    public static final String JAR = "http/target/parley.jar";

    public static final String MAIN = "dev.parley.http.cli.Main";

    public NodeBuild(Path java, Path jar, Optional<Path> overlay) {
        this(java, jar, overlay, IMAGE);
    }

    /** Returns the build as it is released. */
    public static NodeBuild right(Path java, Path jar) {
        return new NodeBuild(java, jar, Optional.empty());
    }

    /** Returns the commit that the jar names, if it names one. */
    Optional<String> commitOfJar() {
        try (var archive = new ZipFile(jar.toFile())) {
            ZipEntry entry = archive.getEntry("dev/parley/http/cli/commit.txt");
            return entry == null
                    ? Optional.empty()
                    : Optional.of(
                            new String(archive.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8).strip());
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    /** Returns the command that runs a node. */
    public List<String> nodeCommand(String... jvmOptions) {
        List<String> command = overlay.isPresent() ? jvm("384m") : jvmOfRelease("384m");
        command.addAll(List.of(jvmOptions));
        if (overlay.isPresent()) {
            command.addAll(List.of("-cp", overlay.get() + File.pathSeparator + jar, MAIN));
        } else {
            command.addAll(List.of("-jar", jar.toString()));
        }
        command.add("node");
        return command;
    }

    /** Returns the command for a tool of the release, such as {@code verify}. Its classes are never those of the overlay. */
    public List<String> operatorCommand(String... arguments) {
        List<String> command = jvmOfRelease("256m");
        command.addAll(List.of("-jar", jar.toString()));
        command.addAll(List.of(arguments));
        return command;
    }

    /** Returns what {@code parley doctor} prints when it asks this node. */
    public String doctor(Machine asked) {
        return Shell.end(operatorCommand("doctor", "--endpoint=" + asked.url())).output();
    }

    /** Returns the command that runs the ZooKeeper server of the release. */
    List<String> zookeeperCommand(Path configuration) {
        List<String> command = jvmOfRelease("128m");
        command.addAll(List.of(
                "-Dparley.zookeeper-only=true",
                "-Dzookeeper.admin.enableServer=false",
                "-Dzookeeper.4lw.commands.whitelist=srvr",
                // Without this, servers that miss each other's first message would wait for a minute.
                "-Dzookeeper.fastleader.maxNotificationInterval=1000",
                "-cp",
                jar.toString(),
                "org.apache.zookeeper.server.quorum.QuorumPeerMain",
                configuration.toString()));
        return command;
    }

    /** For a class path of the jar alone, since an archive of classes is made for one class path. */
    private List<String> jvmOfRelease(String heap) {
        List<String> command = jvm(heap);
        ClassArchive.of(jar, List.copyOf(command))
                // The archive of the JVM's own classes lacks our options, which would be reported at every start.
                .ifPresent(archive ->
                        command.addAll(List.of("-XX:AOTCache=" + archive, "-Xlog:cds=off", "-Xlog:aot=off")));
        return command;
    }

    private List<String> jvm(String heap) {
        return new ArrayList<>(List.of(
                java.toString(),
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-XX:+UseSerialGC",
                // Most nodes live for seconds, which is too short for JIT optimizations to pay off.
                "-XX:+IgnoreUnrecognizedVMOptions",
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:TieredStopAtLevel=1",
                "-XX:C1MaxInlineLevel=2",
                "-XX:C1MaxInlineSize=20",
                "-XX:-AOTReplayTraining",
                "-XX:-AOTAdapterCaching", // cached machine code can crash another processor (JDK-8388703)
                "-XX:ArchiveRelocationMode=0",
                "-XX:MetaspaceSize=128m",
                // Not every system has them, which would be reported at every start.
                "-XX:+UseTransparentHugePages",
                "-Xlog:pagesize=off",
                "-Xmx" + heap,
                "-Djava.net.preferIPv4Stack=true"));
    }
}
