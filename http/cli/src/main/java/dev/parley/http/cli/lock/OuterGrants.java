package dev.parley.http.cli.lock;

import dev.parley.store.command.Submission.Fence;
import java.util.List;

/** What a command runs under that has the name which it wants to acquire. Does no I/O. */
record OuterGrants(List<Fence> fences) {
    /** A process does not exclude its own program, which proves what it is with this fence. */
    List<Fence> ofProcess() {
        return fences.stream().filter(OuterGrants::isOfProcess).toList();
    }

    /** The grants that keep the claim from being granted for as long as they are held. */
    List<Fence> blocking(String kind, long limit) {
        List<Fence> held = fences.stream().filter(fence -> !isOfProcess(fence)).toList();
        boolean leavesRoom = held.size() < limit
                && held.stream().allMatch(fence -> fence.kind().equals(kind));
        return leavesRoom ? List.of() : held;
    }

    private static boolean isOfProcess(Fence fence) {
        return fence.kind().equals("process");
    }
}
