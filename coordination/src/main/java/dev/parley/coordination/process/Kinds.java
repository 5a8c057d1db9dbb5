package dev.parley.coordination.process;

import dev.parley.store.view.JobStatus;
import java.util.Optional;
import java.util.Set;

/** The kinds this node can run. Any thread; does not change while the node runs. */
public interface Kinds {
    /** The kind whose instances finish their current run before they move. */
    String CRON = JobStatus.KIND;

    Optional<Kind> named(String name);

    /** In order of the alphabet. */
    Set<String> names();
}
