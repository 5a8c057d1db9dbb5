package dev.parley.http.cli.doctor;

import dev.parley.http.cli.access.ApplicationRole;
import java.util.List;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Finds roles of applications that cover another application's names, as those from earlier releases do. */
public final class RoleOverlapCheck {
    private RoleOverlapCheck() {}

    /** @param listing the response to {@code GET /v1/access/roles} */
    public static List<Diagnosis> of(JsonNode listing) {
        List<ApplicationRole> roles = ApplicationRole.allIn(listing);
        return roles.stream()
                .filter(role -> roles.stream().anyMatch(role::reaches))
                .map(role -> Diagnosis.warning(
                        "the permissions of the role " + role.name() + " also cover names that belong to "
                                + reachedBy(role, roles),
                        "restrict the role with parley role put, or reset it with: parley service new " + role.user()
                                + " --out <file>"))
                .toList();
    }

    private static String reachedBy(ApplicationRole role, List<ApplicationRole> roles) {
        return roles.stream()
                .filter(role::reaches)
                .flatMap(other -> other.application().stream())
                .distinct()
                .collect(Collectors.joining(", "));
    }
}
