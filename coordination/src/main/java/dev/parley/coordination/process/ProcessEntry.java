package dev.parley.coordination.process;

import dev.parley.store.data.MapView;
import dev.parley.store.view.Processes;
import dev.parley.store.view.Processes.Placement;
import dev.parley.store.view.Processes.Process;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The process and the placements that are stored under one name.
 *
 * @param process empty if the process was removed; its placements remain until their instances have stopped
 * @param placements in the order of their nodes
 */
record ProcessEntry(String name, Optional<Process> process, List<Placement> placements) {
    private static final int PAGE_SIZE = 256;

    ProcessEntry {
        placements = List.copyOf(placements);
    }

    static ProcessEntry read(MapView view, String name) {
        return new ProcessEntry(name, Processes.find(view, name), Processes.placements(view, name));
    }

    /** Visits every name that has a process or a placement. This is much cheaper than a {@link #read} of each, which has to seek. */
    static void forEach(MapView view, Consumer<ProcessEntry> visitor) {
        Map<String, List<Placement>> unvisited = Processes.placements(view).stream()
                .collect(Collectors.groupingBy(Placement::name, HashMap::new, Collectors.toList()));
        // Specifications can be large, so only one page of them is in memory at a time.
        List<Process> page = Processes.list(view, "", PAGE_SIZE);
        while (!page.isEmpty()) {
            for (Process process : page) {
                List<Placement> placements = unvisited.getOrDefault(process.name(), List.of());
                unvisited.remove(process.name());
                visitor.accept(new ProcessEntry(process.name(), Optional.of(process), placements));
            }
            page = Processes.list(view, page.getLast().name(), PAGE_SIZE);
        }
        unvisited.forEach((name, placements) -> visitor.accept(new ProcessEntry(name, Optional.empty(), placements)));
    }
}
