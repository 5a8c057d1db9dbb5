package dev.parley.http.api.answer;

import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Permission;
import dev.parley.store.access.PermissionText;
import dev.parley.store.access.Verb;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import java.util.Optional;

/**
 * Explains a missing permission: who may not do what, and which permission to grant. The field {@code missing} holds the first gap between
 * the user's permissions, which can be a range such as {@code [,orders/)}. The text for people always names a single name or a prefix.
 */
public final class PermissionProblems {
    private static final String UNNAMED = "The user may not ";

    private PermissionProblems() {}

    /** For a refusal by this node, which knows what the request needs. */
    public static Problem of(String user, Need need, Permission missing) {
        String explanation =
                switch (need) {
                    case Need.Of of -> explain(new Permission(of.verb(), of.kind(), of.range()));
                    case Need.Somewhere any when any.suggested().equals(KeyRange.ALL) -> explainAny(missing);
                    case Need.Somewhere any -> explain(missing);
                };
        return withUser(problem(explanation, missing.toString()), user);
    }

    /**
     * For a denied command. Its outcome does not record the user, so the server adds the name with {@link #withUser}.
     *
     * @param missing a permission, or a requirement such as "have the role root"
     */
    static Problem ofCommand(String missing) {
        String explanation = PermissionText.parse(missing)
                .map(PermissionProblems::explain)
                .orElse("make this change. The caller must " + missing + ".");
        return problem(explanation, missing);
    }

    /** Names the user in a problem from {@link #ofCommand}, and returns any other problem unchanged. */
    public static Problem withUser(Problem problem, String user) {
        return user.isEmpty() || !problem.detail().startsWith(UNNAMED)
                ? problem
                : problem.withDetail(
                        "User " + user + " may not " + problem.detail().substring(UNNAMED.length()));
    }

    private static Problem problem(String explanation, String missing) {
        return Problem.of(ProblemType.FORBIDDEN, UNNAMED + explanation)
                .with(json -> json.name("missing").text(missing));
    }

    /** Without the alternative, an administrator would grant the permission for all names. */
    private static String explainAny(Permission missing) {
        return missing.verb().text() + " any " + plural(missing.kind()) + ". The request needs the permission \""
                + missing + "\", or the same permission for only the names that the request uses.";
    }

    private static String explain(Permission needed) {
        KeyRange range = needed.range();
        if (range.onlyKey().isPresent() || range.equals(KeyRange.prefix(range.start()))) {
            return action(needed) + ". The request needs the permission \"" + needed + "\""
                    + wholeLayer(needed)
                            .map(layer -> ", or \"" + layer + "\" for the whole layer.")
                            .orElse(".");
        }
        return needed.verb().text() + " some of the requested " + plural(needed.kind())
                + ". The request needs a permission that covers them all, such as \""
                + withRange(needed, enclosingPrefix(range)) + "\".";
    }

    private static String action(Permission needed) {
        AccessKind kind = needed.kind();
        if (kind == AccessKind.CLUSTER) {
            return needed.verb() == Verb.READ ? "inspect the cluster" : "perform this operation on the cluster";
        }
        String name = needed.range().start().utf8();
        if (kind == AccessKind.INCIDENT) {
            return "act on an incident in " + (name.isEmpty() ? "the whole configuration" : name);
        }
        String target;
        if (needed.range().onlyKey().isEmpty()) {
            target = "all " + plural(kind) + (name.isEmpty() ? "" : " with the prefix " + name);
        } else {
            target = switch (kind) {
                case CONFIG -> name;
                case SECRET -> "the secrets of " + name;
                case ACCESS -> "the access settings of " + name;
                case CHAT -> "the chat room " + name;
                default -> "the " + kind.text() + " " + name;
            };
        }
        return needed.verb().text() + " " + target
                + needed.profile()
                        .map(profile -> " in the environment " + profile)
                        .orElse("");
    }

    private static String plural(AccessKind kind) {
        return switch (kind) {
            case CONFIG -> "configuration entries";
            case ACCESS -> "access settings";
            case CHAT -> "chat rooms";
            case PROCESS -> "processes";
            default -> kind.text() + "s";
        };
    }

    /** Permissions for the configuration are usually granted per layer, not per entry. */
    private static Optional<Permission> wholeLayer(Permission needed) {
        return needed.range()
                .onlyKey()
                .map(path -> path.toString().split("/", 3))
                .filter(parts -> needed.kind() == AccessKind.CONFIG && parts.length == 3)
                .map(parts -> withRange(needed, KeyRange.prefix(Bytes.utf8(parts[0] + "/" + parts[1] + "/"))));
    }

    /** The longest prefix that covers the whole range. */
    private static KeyRange enclosingPrefix(KeyRange range) {
        for (int length = range.start().size(); length > 0; length--) {
            KeyRange prefix = KeyRange.prefix(Bytes.copyOf(range.start().unsafeArray(), 0, length));
            if (prefix.contains(range)) {
                return prefix;
            }
        }
        return KeyRange.ALL;
    }

    private static Permission withRange(Permission permission, KeyRange range) {
        return new Permission(permission.verb(), permission.kind(), range, permission.profile());
    }
}
