package dev.parley.consistency.cli;

import dev.parley.consistency.cluster.Checkout;
import dev.parley.consistency.cluster.DockerEngine;
import dev.parley.consistency.cluster.NodeBuild;
import dev.parley.consistency.run.RepeatOptions;
import java.io.File;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** What nodes are made of. */
final class BuildOptions {
    private static final String VARIANTS = "consistency-tests/target/variants";

    @Option(
            names = "--jar",
            paramLabel = "FILE",
            defaultValue = NodeBuild.JAR,
            description = "The Parley jar that runs local nodes and restores backups. Default: ${DEFAULT-VALUE},"
                    + " or the jar of the package that contains the suite.")
    private Path jar;

    @Option(
            names = "--variants",
            paramLabel = "DIRECTORY",
            defaultValue = VARIANTS,
            description = "Directory of the deliberately faulty builds, which ./mvnw -Pvariants creates."
                    + " Default: ${DEFAULT-VALUE}.")
    private Path variants;

    @Option(
            names = "--image",
            paramLabel = "IMAGE",
            defaultValue = NodeBuild.IMAGE,
            description = "The Docker image for the nodes. Build it with docker/build. Default: ${DEFAULT-VALUE}.")
    private String image;

    /** Returns the options that select the same builds again. */
    String command() {
        return RepeatOptions.ofBuild(image, jar)
                + RepeatOptions.unlessDefault("--variants", variants, Path.of(VARIANTS));
    }

    /** Returns the suite's own jar, which the launcher runs with {@code -jar}. */
    private static Path suiteJar() {
        return Path.of(System.getProperty("java.class.path").split(File.pathSeparator, 2)[0]);
    }

    /** Warns if the default image is older than the checkout. Any other image was chosen on purpose. */
    void warnOfOutdatedImage(PrintWriter err) {
        boolean isOutdated = image.equals(NodeBuild.IMAGE)
                && Checkout.of(suiteJar())
                        .flatMap(checkout -> DockerEngine.origin(image).filter(checkout::isNewerThan))
                        .isPresent();
        if (isOutdated) {
            err.println("The image " + image + " is older than the sources, so this run tests an outdated build."
                    + " Run docker/build to test the sources.");
            err.flush();
        }
    }

    /** Returns the jar of the release, whether it exists or not. */
    Path jar() {
        // A package has both jars in one directory.
        Path packaged = suiteJar().resolveSibling("parley.jar");
        return jar.equals(Path.of(NodeBuild.JAR)) && !Files.exists(jar) && Files.exists(packaged)
                ? packaged
                : inCheckout(jar, NodeBuild.JAR);
    }

    /** The defaults are relative to the suite's checkout, which need not be the working directory. */
    private static Path inCheckout(Path path, String defaultPath) {
        return path.equals(Path.of(defaultPath)) && !Files.exists(path)
                ? Checkout.of(suiteJar())
                        .map(checkout -> checkout.root().resolve(path))
                        .orElse(path)
                : path;
    }

    /**
     * Returns the build for local processes.
     *
     * @param variant empty for the right build
     * @throws IllegalArgumentException when it does not exist
     */
    NodeBuild processes(String variant) {
        if (!Files.isRegularFile(jar())) {
            throw new IllegalArgumentException(
                    "the jar " + jar + " does not exist; build it, or pass another with --jar");
        }
        return containers(variant);
    }

    /** As {@link #processes}, for containers, which need no jar on this machine. */
    NodeBuild containers(String variant) {
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        Optional<Path> overlay =
                Optional.of(variant).filter(name -> !name.isEmpty()).map(this::overlay);
        return new NodeBuild(java, jar().toAbsolutePath(), overlay, image);
    }

    private Path overlay(String variant) {
        Path overlay = inCheckout(variants, VARIANTS).resolve(variant).toAbsolutePath();
        if (!Files.isDirectory(overlay)) {
            throw new IllegalArgumentException("the faulty build " + overlay
                    + " does not exist; create it with ./mvnw -Pvariants -DskipTests package");
        }
        return overlay;
    }
}
