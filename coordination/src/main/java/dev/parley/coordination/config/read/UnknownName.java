package dev.parley.coordination.config.read;

import dev.parley.coordination.config.layer.LayerNames;
import java.util.List;
import java.util.Optional;

/**
 * A service or an environment that the cluster does not know.
 *
 * @param meant the known name that it resembles, among those that the caller may read
 */
public record UnknownName(boolean isService, String name, Optional<String> meant) {
    /** Says what is wrong, in whole sentences. */
    public String cause() {
        return "The " + (isService ? "service " : "environment ") + name + " is unknown."
                + meant.map(known -> " Did you mean " + known + "?").orElse("");
    }

    /** The cause, and the way on for a program that reads these services. */
    public String explanation(List<String> services) {
        String arguments =
                isService ? name : (services.isEmpty() ? LayerNames.SHARED : services.getLast()) + " --env " + name;
        return cause() + " If " + name
                + " is right although it has no entries, declare it with \"parley service declare " + arguments + "\".";
    }
}
