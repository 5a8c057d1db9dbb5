package dev.parley.coordination.config.change;

import dev.parley.coordination.config.edit.PlanWarning;
import java.util.List;

/** A release is in force, or its roll-out has begun. */
public record Released(Agreed agreed, List<PlanWarning> warnings) {}
