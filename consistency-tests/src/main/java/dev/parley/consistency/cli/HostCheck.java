package dev.parley.consistency.cli;

import dev.parley.consistency.cluster.Ability;
import dev.parley.consistency.cluster.HostRequirement;
import dev.parley.consistency.fault.Faults;
import dev.parley.consistency.workload.Workloads;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Decides, before anything starts, whether this machine can run a workload with its faults. */
final class HostCheck {
    private final boolean containers;
    private final Predicate<HostRequirement> probe;
    private final Map<HostRequirement, Boolean> probed = new EnumMap<>(HostRequirement.class);

    /**
     * @param containers whether the suite starts the nodes in containers
     * @param probe tells whether this machine meets a requirement, and is asked only once for each
     */
    HostCheck(boolean containers, Predicate<HostRequirement> probe) {
        this.containers = containers;
        this.probe = probe;
    }

    /** Returns a sentence about the first requirement that this machine does not meet, or nothing if the run is possible. */
    Optional<String> obstacle(String workload, List<String> faults) {
        for (HostRequirement requirement : HostRequirement.values()) {
            Optional<String> subject = workloadNeeds(workload, requirement)
                    ? Optional.of("the workload " + workload)
                    : Faults.single(faults).stream()
                            .filter(fault -> faultNeeds(fault, requirement))
                            .findFirst()
                            .map(fault -> "the fault " + fault);
            if (subject.isPresent() && !probed.computeIfAbsent(requirement, probe::test)) {
                return subject.map(requirement::explain);
            }
        }
        return Optional.empty();
    }

    private boolean workloadNeeds(String workload, HostRequirement requirement) {
        return switch (requirement) {
            case BRIDGE -> containers && Workloads.WITH_WORKERS.contains(workload);
            case JAVA_COMPILER -> workload.equals("real-clients");
            case LINUX, ROOT, C_COMPILER, FAKETIME -> false;
        };
    }

    private boolean faultNeeds(String fault, HostRequirement requirement) {
        return switch (requirement) {
            case ROOT -> containers && Faults.needDataDirectories(List.of(fault));
            case BRIDGE -> containers && Faults.need(Ability.SLOW_NETWORK, List.of(fault));
            case C_COMPILER -> Faults.need(Ability.DISK_DELAYS, List.of(fault));
            case LINUX, FAKETIME, JAVA_COMPILER -> false;
        };
    }
}
