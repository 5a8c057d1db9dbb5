package dev.parley.http.cli.run;

import java.util.Optional;

/**
 * The news that a roll-out needs no further reports from this instance.
 *
 * @param rejection the reason, if this client name has rejected the roll-out, possibly before {@code run} was restarted
 */
record TrialVerdict(long rollout, Optional<String> rejection) {}
