package dev.parley.coordination.config.change;

import dev.parley.coordination.config.edit.PlanWarning;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import java.util.List;

/**
 * A release is in force, or its roll-out has begun.
 *
 * @param changes as the node has completed them
 */
public record Released(Agreed agreed, List<ConfigChange> changes, List<PlanWarning> warnings) {}
