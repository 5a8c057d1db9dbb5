package dev.parley.coordination.config.change;

import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.read.KnownNames;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.coordination.config.read.UnknownName;
import dev.parley.store.command.Command;
import dev.parley.store.command.HookCommand;
import dev.parley.store.command.HookScope;
import dev.parley.store.command.ProtectedScope;
import dev.parley.store.command.ProtectionCommand;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LayerPath;
import dev.parley.store.view.CommandNeeds;
import dev.parley.store.view.Hooks;
import dev.parley.store.view.Protections;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Refuses a protection, a freeze or a hook that would cover nothing, and would so leave the intended environment open or unwatched. */
public final class ScopeDoubts {
    private final KnownNames names;

    public ScopeDoubts(KnownNames names) {
        this.names = names;
    }

    /** Commands without a new scope pass. */
    public void check(ChangeContext context, Command command) {
        List<ProtectedScope> scopes = scopesOf(command);
        if (scopes.isEmpty()) {
            return;
        }
        Doubts.unlessAllowed(context, Doubt.UNKNOWN_SCOPE, () -> {
            try (StateSnapshot read = context.readNewest()) {
                var needs = new CommandNeeds(read.view(), read.revision(), context.user());
                // A caller without permission gets the ordinary denial later, which reveals no names.
                if (context.isRepeated(read)
                        || !needs.of((Command.ClientCommand) command).stream().allMatch(context::may)) {
                    return;
                }
                List<ProtectedScope> accepted = storedScopes(read, command);
                Optional<UnknownName> unknown = firstUnknown(
                        context,
                        read,
                        scopes.stream()
                                .filter(scope -> !accepted.contains(scope))
                                .toList());
                if (unknown.isPresent()) {
                    throw refusal(unknown.get());
                }
            }
        });
    }

    private static List<ProtectedScope> scopesOf(Command command) {
        return switch (command) {
            case ProtectionCommand.Protect protect -> protect.selection().scopes();
            case ProtectionCommand.Freeze freeze -> freeze.selection().scopes();
            case HookCommand.Save hook -> scopesOf(hook.scope());
            default -> List.of();
        };
    }

    /** Only the first two segments of a prefix are judged, and a hook's prefix may be longer than a protection's. */
    private static List<ProtectedScope> scopesOf(HookScope hook) {
        Stream<String> prefix = Stream.of(
                        LayerPath.of(hook.prefix()).map(LayerPath::layer).orElseGet(() -> hook.prefix()
                                .substring(0, hook.prefix().indexOf('/') + 1)))
                .filter(start -> !start.isEmpty() && LayerNames.isApplication(LayerNames.applicationOf(start)));
        return Stream.concat(hook.profiles().stream().map(ProtectedScope::profile), prefix.map(ProtectedScope::prefix))
                .toList();
    }

    /** Saving a rule again must not need the option again. */
    private static List<ProtectedScope> storedScopes(StateSnapshot read, Command command) {
        if (command instanceof HookCommand.Save hook) {
            return Hooks.find(read.view(), hook.id(), read.revision())
                    .map(stored -> scopesOf(stored.scope()))
                    .orElse(List.of());
        }
        List<? extends Protections.Restriction> stored = command instanceof ProtectionCommand.Freeze
                ? Protections.freezes(read.view(), read.revision())
                : Protections.all(read.view(), read.revision());
        return stored.stream().map(Protections.Restriction::scope).toList();
    }

    private Optional<UnknownName> firstUnknown(ChangeContext context, StateSnapshot read, List<ProtectedScope> scopes) {
        List<String> environments = scopes.stream()
                .filter(ProtectedScope::isProfile)
                .map(ProtectedScope::name)
                .toList();
        return names.unknownEnvironment(read.view(), environments, context::may).or(() -> scopes.stream()
                .filter(scope -> !scope.isProfile())
                .flatMap(scope -> mistypedIn(context, read, scope.name()).stream())
                .findFirst());
    }

    /** A prefix need not belong to a service, so it is doubtful only if it has no entries and resembles the prefix of a layer. */
    private Optional<UnknownName> mistypedIn(ChangeContext context, StateSnapshot read, String prefix) {
        if (!prefix.contains("/")) {
            return Optional.empty();
        }
        String service = LayerNames.applicationOf(prefix);
        List<Boolean> entries = new ArrayList<>(1);
        read.scan(Keyspace.CONFIG, KeyRange.prefix(Bytes.utf8(prefix)), false, (path, entry) -> !entries.add(true));
        if (!entries.isEmpty() || !LayerNames.isApplication(service)) {
            return Optional.empty();
        }
        List<String> environment =
                LayerPath.of(prefix).map(LayerPath::profile).stream().toList();
        return names.mistypedScope(read.view(), service, environment, context::may);
    }

    private static RefusedChange refusal(UnknownName unknown) {
        String detail = unknown.cause() + " No configuration would be covered under that name.";
        return unknown.meant()
                .map(meant -> RefusedChange.doubtful(Doubt.UNKNOWN_SCOPE, unknown.name(), detail, meant))
                .orElseGet(() -> RefusedChange.doubtful(Doubt.UNKNOWN_SCOPE, unknown.name(), detail));
    }
}
