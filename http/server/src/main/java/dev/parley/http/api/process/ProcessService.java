package dev.parley.http.api.process;

import dev.parley.coordination.process.Kinds;
import dev.parley.coordination.process.ProcessHost;
import dev.parley.store.view.LiveMembers;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What this node knows of running processes, for those who answer requests. Any thread. */
public interface ProcessService {
    /** Of a node that runs nothing and knows no kind. */
    ProcessService NONE = new ProcessService() {
        @Override
        public Kinds kinds() {
            return new Kinds() {
                @Override
                public Optional<dev.parley.coordination.process.Kind> named(String name) {
                    return Optional.empty();
                }

                @Override
                public Set<String> names() {
                    return Set.of();
                }
            };
        }

        @Override
        public Optional<ProcessHost> host() {
            return Optional.empty();
        }
    };

    /** The kinds this node can run; all nodes should be configured alike. */
    Kinds kinds();

    /** What runs instances here; empty until the node has begun to. */
    Optional<ProcessHost> host();

    /** Selects the members that take no new processes. */
    default Set<String> draining(List<LiveMembers.LiveMember> members) {
        return Set.of();
    }
}
