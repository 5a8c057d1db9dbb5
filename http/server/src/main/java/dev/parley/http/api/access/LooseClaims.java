package dev.parley.http.api.access;

import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Permission;
import dev.parley.store.access.Verb;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds claims of GitHub Actions or GitLab CI that also match jobs whose code nobody has reviewed. */
public final class LooseClaims {
    private static final Pattern GITHUB_URL = Pattern.compile(
            "(?i)https://(token\\.actions\\.(githubusercontent\\.com|[^/]+\\.ghe\\.com)(/.*)?|[^/]+/_services/token/?)");
    private static final Pattern GITLAB_URL = Pattern.compile("(?i)https?://([^/]+\\.)?gitlab\\.[^/]+/?");

    /** Only somebody with write access to the repository can cause these. Many other events run in the context of the default branch. */
    private static final Set<String> GITHUB_TRUSTED_EVENTS =
            Set.of("push", "workflow_dispatch", "repository_dispatch", "schedule", "release", "create", "deployment");

    /** A child pipeline, or one that another project triggers, may have begun with a merge request. */
    private static final Set<String> GITLAB_TRUSTED_SOURCES = Set.of("push", "web", "api", "schedule", "trigger");

    private final Map<String, String> claims = new TreeMap<>();

    private LooseClaims(Map<String, String> given) {
        given.forEach((name, value) -> claims.put(name.startsWith("/") ? name.substring(1) : name, value));
    }

    /** Whether jobs that nobody has reviewed must not have this permission. They may read, as a pull request's plan does. */
    public static boolean isHarmful(Permission permission) {
        return permission.verb() != Verb.READ || permission.kind() == AccessKind.SECRET;
    }

    /** A self-hosted server can have any URL, so it is also recognised by the names of its claims. */
    public static List<String> warnings(String user, String issuerUrl, Map<String, String> claims) {
        var check = new LooseClaims(claims);
        List<String> gaps = List.of();
        if (GITHUB_URL.matcher(issuerUrl).matches()
                || check.has("repository_id", "repository_owner_id", "workflow_ref", "job_workflow_ref")
                || check.subject().startsWith("repo:")) {
            gaps = check.ofGitHub();
        } else if (GITLAB_URL.matcher(issuerUrl).matches()
                || check.has("project_path", "job_project_id", "ref_protected", "ref_path", "pipeline_source")
                || (check.has("project_id", "namespace_id") && check.has("ref"))
                || check.subject().startsWith("project_path:")) {
            gaps = check.ofGitLab();
        }
        return gaps.stream()
                .map(gap -> "The claims of " + user + " also match " + gap)
                .toList();
    }

    private List<String> ofGitHub() {
        List<String> gaps = new ArrayList<>();
        if (!has("repository_id", "repository", "repository_owner_id", "repository_owner", "workflow_ref")
                && !subject().matches("(.*:)?repo(sitory(_owner)?(_id)?)?:.*")) {
            gaps.add("jobs of other people's repositories. Add the claim repository_id.");
        }
        // An environment has its own rules, and a workflow file of a branch names its own triggers.
        boolean isOneJob = has("environment")
                || subject().contains(":environment:")
                || value("workflow_ref").matches(".*@refs/(heads|tags)/.*");
        if (has("event_name") ? !GITHUB_TRUSTED_EVENTS.contains(value("event_name")) : !isOneJob) {
            gaps.add("jobs that a stranger's pull request or comment can start. Require the claim event_name=push.");
        } else if (!isOneJob
                && !has("ref")
                && !subject().contains(":ref:")
                && !value("ref_protected").equals("true")) {
            gaps.add("jobs of branches that nobody has reviewed. Add a claim such as ref=refs/heads/main.");
        }
        return gaps;
    }

    private List<String> ofGitLab() {
        List<String> gaps = new ArrayList<>();
        if (Stream.of("project_id", "project_path", "namespace_id", "namespace_path")
                        .noneMatch(name -> has(name, "job_" + name))
                && !subject().matches("(job_)?project_(path|id):.*")) {
            gaps.add("jobs of other people's projects. Add the claim project_id.");
        }
        boolean isProtected = value("environment_protected").equals("true");
        if (has("pipeline_source") ? !GITLAB_TRUSTED_SOURCES.contains(value("pipeline_source")) : !isProtected) {
            gaps.add(
                    "pipelines of merge requests, whose source branch can have any name. Require the claim pipeline_source=push.");
        } else if (!isProtected
                && !has("ref", "ref_path")
                && !subject().contains(":ref:")
                && !value("ref_protected").equals("true")) {
            gaps.add("jobs of branches that nobody has reviewed. Add a claim such as ref_path=refs/heads/main.");
        }
        return gaps;
    }

    private boolean has(String... anyOf) {
        return Stream.of(anyOf).anyMatch(claims::containsKey);
    }

    private String subject() {
        return value("sub");
    }

    private String value(String name) {
        return claims.getOrDefault(name, "");
    }
}
