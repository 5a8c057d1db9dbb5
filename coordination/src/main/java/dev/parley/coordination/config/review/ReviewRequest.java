package dev.parley.coordination.config.review;

import dev.parley.coordination.config.change.Release;
import dev.parley.store.command.SchemaEdit;
import java.util.List;
import java.util.Optional;

/**
 * What a new review is to change.
 *
 * @param entries empty if the review changes only schemas
 */
public record ReviewRequest(Optional<Release> entries, List<SchemaEdit> schemas, String comment) {}
