package dev.parley.consistency.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Stalls or slows the file calls of one node. The node preloads a library, compiled from {@code disk-delays.c}, that looks up a rule in a
 * control directory before each write, fsync and positional read. Mapped memory and calls such as {@code rename} are never delayed.
 */
public final class DiskDelays {
    private static final String SOURCE = "disk-delays.c";
    private static final String LIBRARY = "disk-delays.so";
    private static final String RULE = "rule";
    private static final String DELAYED = "delayed";
    private static final long UNTIL_HEALED = -1;

    /** The calls that a stall blocks. */
    public enum Calls {
        WRITES_AND_FSYNCS(1 | 2),
        FSYNCS(2),
        READS(4);

        /** The values of the library's {@code enum call}. */
        private final int mask;

        Calls(int mask) {
            this.mask = mask;
        }
    }

    private final Path control;
    private final String dataPrefix;

    private DiskDelays(Path control, Path data) {
        this.control = control;
        this.dataPrefix = data + "/";
    }

    /** @throws ClusterException if this machine cannot compile the library */
    static void requireCompiler() {
        HostRequirement.C_COMPILER.require("stalling or slowing a disk");
    }

    /**
     * Creates a control directory, and compiles the library into it.
     *
     * @param data the data directory as the node sees it, which must be absolute and free of symbolic links
     */
    static DiskDelays install(Path control, Path data) {
        requireCompiler();
        Path source = Directories.create(control).resolve(SOURCE);
        try (InputStream resource = Objects.requireNonNull(DiskDelays.class.getResourceAsStream(SOURCE))) {
            Files.copy(resource, source, StandardCopyOption.REPLACE_EXISTING);
            Path library = control.resolve(LIBRARY);
            Shell.run(
                    List.of("cc", "-std=c11", "-O2", "-shared", "-fPIC", "-o", library.toString(), source.toString()));
            // In a container, the node runs as another user.
            permit(control, "rwxr-xr-x");
            permit(library, "rwxr-xr-x");
            permit(Files.writeString(control.resolve(DELAYED), ""), "rw-rw-rw-");
        } catch (IOException failure) {
            throw new ClusterException("could not install the library that delays file calls in " + control, failure);
        }
        return new DiskDelays(control, data);
    }

    /**
     * Adds the variables that load the library to the environment of a node.
     *
     * @param control the control directory as the node sees it
     */
    static void preload(Map<String, String> environment, Path control) {
        environment.put("DISK_DELAYS", control.toString());
        environment.merge("LD_PRELOAD", control.resolve(LIBRARY).toString(), (others, own) -> own + ":" + others);
    }

    /** Blocks these calls until {@link #heal} is called. This replaces any earlier delay. */
    public void stall(NodeFiles files, Calls calls) {
        apply(UNTIL_HEALED, files, calls);
    }

    /** Makes each fsync take longer until {@link #heal} is called. This replaces any earlier delay. */
    public void slowFsyncs(Duration delay) {
        apply(delay.toMillis(), NodeFiles.ALL, Calls.FSYNCS);
    }

    /** Makes the node's positional reads of this file fail for good. */
    public void makeUnreadable(Path file) throws IOException {
        int stickyBit = 1 << 9;
        Files.setAttribute(file, "unix:mode", (int) Files.getAttribute(file, "unix:mode") | stickyBit);
    }

    private void apply(long millis, NodeFiles files, Calls calls) {
        String rule = millis
                + " " + calls.mask
                + (files.includesStandardError() ? " 1 " : " 0 ")
                + dataPrefix
                + files.prefix();
        try {
            Files.writeString(control.resolve(DELAYED), "");
            // The node must never read half a rule.
            Path next = Files.writeString(control.resolve(RULE + ".next"), rule);
            permit(next, "rw-r--r--");
            Files.move(next, control.resolve(RULE), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException failure) {
            throw new ClusterException("could not write a rule to " + control, failure);
        }
    }

    /** Lets the blocked calls continue, and delays no further calls. */
    public void heal() {
        try {
            Files.deleteIfExists(control.resolve(RULE));
        } catch (IOException failure) {
            throw new ClusterException("could not remove the rule from " + control, failure);
        }
    }

    /** Returns the file of each call that the latest stall or slowdown has delayed, relative to the data directory. */
    public List<String> delayedCalls() {
        try {
            return Files.readAllLines(control.resolve(DELAYED)).stream()
                    .map(path -> path.startsWith(dataPrefix) ? path.substring(dataPrefix.length()) : path)
                    .toList();
        } catch (IOException failure) {
            throw new ClusterException("could not read the delayed calls in " + control, failure);
        }
    }

    private static void permit(Path file, String permissions) throws IOException {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
    }
}
