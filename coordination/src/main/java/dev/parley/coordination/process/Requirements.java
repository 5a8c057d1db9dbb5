package dev.parley.coordination.process;

import dev.parley.coordination.json.JsonLimits;
import dev.parley.coordination.outgoing.UrlHost;
import dev.parley.store.command.ProcessSpecification;
import dev.parley.store.data.MapView;
import dev.parley.store.view.LiveMembers;
import dev.parley.store.view.LiveMembers.LiveMember;
import dev.parley.store.view.Processes;
import dev.parley.store.view.Processes.Process;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/**
 * What a process needs from its node. Nodes announce their kinds, commands and callback hosts as <em>abilities</em>, which are strings such
 * as {@code command:report}.
 *
 * @param command the name of a program, or empty
 * @param host that the process calls
 */
public record Requirements(List<String> labels, String kind, String command, Optional<UrlHost> host) {
    private static final ObjectMapper JSON = JsonMapper.builder(
                    JsonLimits.factory().build())
            .configureForJackson2()
            .build();

    /** The kinds whose arguments {@code command} and {@code url} refer to the node's settings. */
    private static final Set<String> CONFIGURED_KINDS = Set.of("command", "callback", Kinds.CRON);

    public static Requirements of(ProcessSpecification specification) {
        JsonNode arguments = CONFIGURED_KINDS.contains(specification.kind())
                ? parse(specification.argumentsJson())
                : JSON.missingNode();
        return new Requirements(
                specification.labels(),
                specification.kind(),
                arguments.path("command").asString(""),
                hostOf(arguments.path("url").asString("")));
    }

    /** What a node needs in order to send a callback to this URL. */
    public static Requirements toCall(String url) {
        return new Requirements(List.of(), "callback", "", hostOf(url));
    }

    public static String kindAbility(String kind) {
        return "kind:" + kind;
    }

    public static String commandAbility(String command) {
        return "command:" + command;
    }

    /** @param host {@code host} or {@code host:port} */
    public static String hostAbility(String host) {
        return "host:" + host.toLowerCase(Locale.ROOT);
    }

    /** Why the process has too few nodes to run on, with what each node lacks. Empty if it has enough, or is stopped. */
    public static Optional<String> whyPending(MapView view, Process process) {
        Requirements requirements = of(process.specification());
        List<LiveMember> members = LiveMembers.all(view);
        List<String> obstacles = members.stream()
                .flatMap(member -> requirements.unmetBy(member).stream())
                .toList();
        int suitable = members.size() - obstacles.size();
        if (!process.run() || suitable >= Math.max(1, process.specification().instances())) {
            return Optional.empty();
        }
        String count = suitable == 0 ? "no node" : "only " + suitable + (suitable == 1 ? " node" : " nodes");
        return Optional.of(
                count + " can run the process" + (obstacles.isEmpty() ? "" : ": ") + String.join("; ", obstacles));
    }

    /**
     * Why the leader would not move the process to the target or, if that is empty, to any other node. The state machine refuses the
     * remaining cases itself: an unknown target, a cluster of one node, and a process that is stopped or is no singleton.
     */
    public static Optional<String> whyImmovable(MapView view, Process process, String target, Set<String> draining) {
        Requirements requirements = of(process.specification());
        List<String> obstacles = new ArrayList<>();
        for (LiveMember member : LiveMembers.all(view)) {
            boolean isCurrent =
                    Processes.placement(view, process.name(), member.node()).isPresent();
            if (target.isEmpty() ? !isCurrent : target.equals(member.node())) {
                // A user may name a node that has just joined, and will announce its abilities in a moment.
                boolean announced = target.isEmpty() || !member.abilities().isEmpty();
                Optional<String> obstacle = !isCurrent && draining.contains(member.node())
                        ? Optional.of("node " + member.node() + " is draining")
                        : requirements.unmetBy(member, announced);
                if (obstacle.isEmpty()) {
                    return obstacle;
                }
                obstacles.add(obstacle.get());
            }
        }
        return obstacles.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", obstacles));
    }

    /** Says what the node lacks, as in "node n1 lacks the label gpu=yes". */
    public Optional<String> unmetBy(LiveMember member) {
        return unmetBy(member, true);
    }

    private Optional<String> unmetBy(LiveMember member, boolean announced) {
        return labels.stream()
                .filter(label -> !member.labels().contains(label))
                .findFirst()
                .map(label -> "lacks the label " + label)
                .or(() -> announced ? missingAbility(member.abilities()) : Optional.empty())
                .map(lack -> "node " + member.node() + " " + lack);
    }

    private Optional<String> missingAbility(List<String> abilities) {
        if (abilities.isEmpty()) {
            return Optional.of("has not announced yet what it can run");
        }
        if (!abilities.contains(kindAbility(kind))) {
            return Optional.of("lacks the kind " + kind);
        }
        if (!command.isEmpty() && !abilities.contains(commandAbility(command))) {
            return Optional.of("lacks " + command + " in processes.commands");
        }
        return host.filter(target -> !abilities.contains(hostAbility(target.name())))
                .map(target -> target.name() + ":" + target.port())
                .filter(address -> !abilities.contains(hostAbility(address)))
                .map(address -> "lacks " + address + " in processes.callback-hosts");
    }

    /** Invalid arguments require nothing, so that they fail their own process at its start and never the leader's plan. */
    private static JsonNode parse(String json) {
        try {
            return JSON.readTree(json);
        } catch (JacksonException malformed) {
            return JSON.missingNode();
        }
    }

    private static Optional<UrlHost> hostOf(String url) {
        try {
            return url.isEmpty() ? Optional.empty() : UrlHost.of(URI.create(url));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }
}
