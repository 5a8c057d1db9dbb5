package dev.parley.consistency.report;

import dev.parley.consistency.checker.Finding;
import dev.parley.consistency.checker.Rule;

/** Says in one sentence which kind of promise was broken, for readers who do not know the names of anomalies. */
final class Headline {
    private Headline() {}

    static String of(Finding finding) {
        return switch (finding.kind()) {
            case "not-linearizable", "out-of-order", "stale", "missing", "not-a-chain" ->
                "A client received a result that was not correct at that time";
            case "lost", "never-shown", "destroyed" -> "An acknowledged write was lost";
            case "phantom", "phantom-value", "unexpected", "shown-though-refused", "G1a" ->
                "A client saw a value that nobody wrote, or whose write was refused";
            case "duplicate",
                    "duplicate-elements",
                    "twice",
                    "revision-twice",
                    "revision-again",
                    "token-again",
                    "lease-twice" -> "Something that should be unique appeared twice";
            case "overtaken",
                    "former-leader",
                    "two-leaders",
                    "two-holders",
                    "former-instance",
                    "two-instances",
                    "token-twice",
                    "before-its-grant" -> "Two clients held the same lock or were leader at the same time";
            case "out-of-bounds", "wrong-total", "negative", "missing-account" ->
                "A sum is wrong: a change was applied twice, in part or not at all";
            case "diverged", "incompatible-order", "differs", "events-differ" ->
                "Two reads of the same state contradict each other";
            case "wrong-snapshot", "wrong-layers" -> "A read does not match the state at the revision that it reports";
            case "damaged", "torn", "later" -> "A backup is damaged, or is not a consistent snapshot";
            case "two-workers" -> "A replaced worker kept running beside its successor";
            case "tick-twice" -> "A scheduled run happened twice";
            case "halted" -> "A node halted, or did not shut down in time";
            case "unsaved" -> "A program was killed before its stop timeout had passed";
            case "stalled" -> "A connected majority of the nodes stopped accepting writes";
            case "failed-call", "lost-lease", "missed-event", "delayed", "still-slow" ->
                "Planned maintenance or another client's load disturbed an ordinary client";
            case "not-live" -> "A running node did not answer its liveness probe in time";
            case "failed-action" -> "The cluster did not serve a legitimate load or an operator's step";
            case "gave-up" -> "A client lost a lock, or stopped waiting for it, although the cluster was available";
            case "stale-report", "outsider-counted", "bystander-counted" ->
                "A roll-out acted on an outdated or irrelevant health report";
            case "bad-value-stable", "untried-target", "all-at-once" ->
                "A value reached all instances of a service without passing a canary of that service";
            default ->
                finding.kind().startsWith("G") || finding.kind().equals("lost-update")
                        ? "No serial order of the transactions explains what they read"
                        : Rule.ofKind(finding.kind())
                                .map(rule -> "This promise was broken: " + rule.promise())
                                .orElse("A guarantee was violated");
        };
    }
}
