package dev.parley.consistency.cluster;

import java.nio.file.Files;
import java.util.List;

/** Something that a fault or workload needs from the machine that runs the suite, beyond Docker's API and published ports. */
public enum HostRequirement {
    LINUX("Linux"),
    /**
     * The data directories of containers must belong to the image's user, and the suite changes and mounts them. An engine elsewhere would
     * mount its own directories of the same names, so that a fault would miss them.
     */
    ROOT(
            "the containers' data directories on the host; run the suite as root on Linux, directly on the machine of the Docker engine"),
    BRIDGE("connections from the containers to the host; use a Docker engine that runs directly on this Linux machine,"
            + " not Docker Desktop or rootless Docker"),
    C_COMPILER("Linux and a C compiler named cc; on Debian, install gcc and libc6-dev"),
    FAKETIME("libfaketime; on Debian or Ubuntu, install the package of that name"),
    JAVA_COMPILER("a Java compiler; set PARLEY_JAVA_HOME to a JDK 25 or newer");

    private final String needAndRemedy;

    HostRequirement(String needAndRemedy) {
        this.needAndRemedy = needAndRemedy;
    }

    /** Probes this machine. The probes for {@link #ROOT} and {@link #BRIDGE} need a Docker engine. */
    public boolean isMet() {
        return switch (this) {
            case LINUX -> System.getProperty("os.name").equals("Linux");
            case ROOT ->
                LINUX.isMet()
                        && succeeds("[ \"$(id -u)\" = 0 ]")
                        && PublishedAddress.ofEngine().isLocal();
            case BRIDGE -> DockerNetwork.hasGatewayOnThisMachine();
            case C_COMPILER -> LINUX.isMet() && succeeds("command -v cc");
            case FAKETIME -> Files.exists(FakeTime.LIBRARY);
            case JAVA_COMPILER -> ModuleLayer.boot().findModule("jdk.compiler").isPresent();
        };
    }

    private static boolean succeeds(String script) {
        return Shell.end(List.of("/bin/sh", "-c", script)).exit() == 0;
    }

    /** Returns the sentence that tells the user what the subject, such as "the fault slow", needs. */
    public String explain(String subject) {
        return subject + " needs " + needAndRemedy;
    }

    /** @throws ClusterException if this machine does not meet the requirement */
    public void require(String subject) {
        if (!isMet()) {
            throw new ClusterException(explain(subject));
        }
    }
}
