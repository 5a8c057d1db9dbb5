/** The resources for plans and rollbacks. {@code IntentReader} parses what a user wants, and {@code PlanJson} renders the plan. */
@NullMarked
package dev.parley.http.api.plan;

import org.jspecify.annotations.NullMarked;
