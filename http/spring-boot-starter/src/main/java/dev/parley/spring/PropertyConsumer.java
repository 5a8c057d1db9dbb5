package dev.parley.spring;

import java.util.List;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** A part of the service that Spring configures from properties. */
interface PropertyConsumer {
    /** Returns the changed properties that this consumer uses. The other methods are called only if there are any. */
    List<ConfigurationPropertyName> affectedBy(EnvironmentDiff diff);

    /** Whether a check would evaluate Spring's expression language, which can refer to other beans. */
    default boolean isExpression(EnvironmentSnapshot values) {
        return false;
    }

    /** Tries the new values without touching the running service. */
    void check(EnvironmentDiff diff, CheckFindings findings);

    /** Puts checked values into use, and returns the properties that need a restart. */
    List<ConfigurationPropertyName> refresh(EnvironmentDiff diff, UndoLog undo);
}
