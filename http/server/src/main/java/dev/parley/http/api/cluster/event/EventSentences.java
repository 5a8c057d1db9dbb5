package dev.parley.http.api.cluster.event;

import dev.parley.coordination.event.Event;
import dev.parley.http.message.Numbers;
import dev.parley.store.data.Texts;
import dev.parley.store.data.ValuePaths;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Describes each event in one sentence, which chats and the console show. */
public final class EventSentences {
    /** Each line has an event's name and its template. A part in square brackets is omitted if its value is empty. */
    static final Map<String, String> TEMPLATES = """
            node_joined            Node {node} joined the cluster with version {version}
            node_left              Node {node} left the cluster[ because {departure}]
            node_suspected         Node {peer} stopped responding to node {node}
            node_unsuspected       Node {peer} responds to node {node} again
            cluster_formed         The cluster formed with {size}
            leader_elected         Node {leader} became the leader
            leader_lost            Node {leader} is no longer the leader[ because {departure}]
            process_registered     The process {name} was registered
            process_started        The process {name} started[ on node {node}]
            process_restarted      The process {name} restarted[ on node {node}], and has now restarted {restarts}
            process_migrated       The process {name} moved from node {from} to node {node}
            process_failed         The process {name} failed[ on node {node}][: {reason}]
            process_finished       The process {name} finished[ on node {node}]
            process_stopped        The process {name} stopped[ on node {node}]
            process_worker_unconfirmed  A replaced worker of the process {name} may still be running[: {reason}]
            process_run_failed     A run of the job {name} failed[ on node {node}] (failure {failures} in a row)[: {reason}]
            process_run_recovered  The job {name} succeeded again after {failed_runs}
            redistribution_begun   The cluster began to redistribute {instances}
            redistribution_ended   The cluster finished redistributing processes
            rollout_started        Roll-out {rollout} of {paths}[ by {author}][ (“{comment}”)] started
            rollout_stage          Roll-out {rollout} of {paths}[ by {author}][ (“{comment}”)] reached stage {stage}
            rollout_paused         Roll-out {rollout} of {paths}[ by {author}][ (“{comment}”)] was paused at stage {stage}[: {reason}]
            rollout_continued      Roll-out {rollout} of {paths}[ by {author}][ (“{comment}”)] continued at stage {stage}
            rollout_finished       Roll-out {rollout} of {paths}[ by {author}][ (“{comment}”)] finished
            rollout_stopped        Roll-out {rollout} of {paths}[ by {author}][ (“{comment}”)] was stopped at stage {stage}[: {cause}]
            config_changed         Revision {revision}[ by {author}] changed {paths}[ (“{comment}”)]
            review_opened          Review {review} of {paths}[ by {author}][ (“{comment}”)] is waiting for approval
            review_approved        {user} approved review {review} of {paths}[ by {author}][ (“{comment}”)]
            review_rejected        {user} rejected review {review} of {paths}[ by {author}][ (“{comment}”)][: {reason}]
            config_protected       The protection of the {scope} was set[ by {author}]
            config_unprotected     The protection of the {scope} was removed[ by {author}]
            config_frozen          The {scope} was frozen[ by {author}][ (“{comment}”)]
            config_unfrozen        The {scope} was unfrozen[ by {author}]
            config_emergency       {author} declared an emergency to change {paths}[ (“{comment}”)][: {reason}]
            config_rolled_back     {author} rolled {paths} back to revision {restores} despite a protection or freeze[ (“{comment}”)]
            digest_differs         Node {node} found that the nodes hold different data[: {what}]
            file_damaged           Node {node} found a damaged file on its disk[: {what}]
            history_conflict       Node {node} found a conflict between two histories[: {what}]
            certificate_renewed    Node {node} loaded a new certificate, which expires at {expires}
            certificate_refused    Node {node} refused a new certificate[: {why}]
            initialization_started Node {node} began to start up
            system_ready           Node {node} is ready
            degraded               Node {node} is degraded because one of its components has failed
            draining               Node {node} is draining, and accepts no new work
            subsystem_starting     The {subsystem} component of node {node} is starting
            subsystem_ready        The {subsystem} component of node {node} is ready
            subsystem_failed       The {subsystem} component of node {node} failed[: {reason}]
            subsystem_stopped      The {subsystem} component of node {node} stopped
            breaker_opened         Node {node} paused its hook deliveries to {target} because they keep failing
            breaker_half_opened    Node {node} is retrying a hook delivery to {target}
            breaker_closed         Node {node} resumed its hook deliveries to {target}
            queue_raised           Node {node} is holding back events[ while {hold}]
            queue_lowered          Node {node} released events that it was holding back[ because {release}]
            """.lines()
            .map(line -> line.split(" +", 2))
            .collect(Collectors.toUnmodifiableMap(line -> line[0], line -> line[1]));

    private static final Pattern PLACEHOLDER =
            Pattern.compile("\\{(?<required>\\w+)}|\\[(?<before>[^{]*)\\{(?<optional>\\w+)}(?<after>[^]]*)]");

    /** A client's reason for a rejection can quote a secret, and the members of a chat may have no permissions in Parley. */
    private static final Pattern CLIENT_REASON = Pattern.compile("(?<= rejected it): .*", Pattern.DOTALL);

    private static final int VALUE_CHARS_MAX = 500;
    private static final int PATHS_MAX = 5;

    private static final Map<String, String> DEPARTURES = Map.of(
            "graceful",
            "it shut down",
            "expired",
            "it stopped responding",
            "removed",
            "it was removed",
            "resigned",
            "it resigned",
            "superseded",
            "another node was elected");
    private static final Map<String, String> HOLDS = Map.of(
            "redistribution",
            "processes move between nodes",
            "draining",
            "it drains",
            "snapshot",
            "it copies the tables of another node");
    private static final Map<String, String> RELEASES =
            Map.of("full", "too many were waiting", "timeout", "they had waited too long");

    private EventSentences() {}

    static String of(Event event) {
        return fill(template(event), event);
    }

    /** Omits the reason for a failure, which a program wrote and which could quote a secret. What people wrote stays. */
    static String forChat(Event event) {
        String template = template(event);
        return fill(event.name().endsWith("_failed") ? template.replace("[: {reason}]", "") : template, event);
    }

    /** Describes how a roll-out ended. The comment comes last, because the audit log truncates long sentences. */
    public static String ofRolloutEnd(Event event) {
        String end = event.name().equals("rollout_finished")
                ? "finished"
                : "was {state} at stage {stage}, and its change was reverted[: {cause}]";
        return substitute(
                "Roll-out {rollout} of {paths}[ by {author}] " + end + "[. The roll-out's comment was “{comment}”]",
                event);
    }

    private static String template(Event event) {
        return event.name().equals(HookTestResource.EVENT)
                ? "This is a test of the hook {hook}, sent by node {node} of Parley"
                : TEMPLATES.getOrDefault(event.name(), "The event {event} occurred[ on node {node}]");
    }

    private static String fill(String template, Event event) {
        String sentence = substitute(template + "[, with the comment “{request_comment}”]", event);
        return ChatText.neutralize(sentence.endsWith(".") ? sentence : sentence + ".");
    }

    private static String substitute(String template, Event event) {
        return PLACEHOLDER.matcher(template).replaceAll(part -> {
            boolean isRequired = part.group("required") != null;
            String value =
                    Texts.shortened(value(event, part.group(isRequired ? "required" : "optional")), VALUE_CHARS_MAX);
            return Matcher.quoteReplacement(
                    isRequired || value.isEmpty() ? value : part.group("before") + value + part.group("after"));
        });
    }

    private static String value(Event event, String placeholder) {
        String field = event.field(placeholder);
        return switch (placeholder) {
            case "event" -> event.name();
            case "node" -> event.node();
            case "peer" -> event.field("node");
            case "size" -> counted(field, "node");
            case "failed_runs" -> counted(event.field("failures"), "failed run");
            case "restarts" -> counted(field, "time");
            case "instances" -> counted(field, "process instance");
            case "stage" -> field.replace("/", " of ");
            case "paths" -> paths(event);
            case "scope" ->
                event.field("profile").isEmpty()
                        ? "prefix “" + event.field("prefix") + "”"
                        : "profile " + event.field("profile");
            case "departure" -> DEPARTURES.getOrDefault(event.field("reason"), event.field("reason"));
            case "cause" -> CLIENT_REASON.matcher(event.field("reason")).replaceFirst("");
            case "hold" -> HOLDS.getOrDefault(event.field("by"), "");
            case "release" -> RELEASES.getOrDefault(event.field("by"), "");
            default -> field;
        };
    }

    private static String counted(String number, String noun) {
        return number + " " + noun + (number.equals("1") ? "" : "s");
    }

    private static String paths(Event event) {
        return new ValuePaths(words(event.field("paths")), words(event.field("key_order")))
                .phrase(words -> values(event, words));
    }

    private static List<String> words(String field) {
        return field.isEmpty() ? List.of() : List.of(field.split(" ", -1));
    }

    private static String values(Event event, List<String> words) {
        long count = Numbers.parse(event.field("count")).orElse((long) words.size());
        if (words.size() > count) {
            return event.field("paths"); // a path contains a space, so the list cannot be split
        }
        String first = words.stream().limit(PATHS_MAX).collect(Collectors.joining(", "));
        return count > PATHS_MAX ? first + " and " + counted(Long.toString(count - PATHS_MAX), "other path") : first;
    }
}
