package dev.parley.http.cli.doctor;

import dev.parley.http.api.access.LooseClaims;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** Finds the users of pipelines as which unreviewed jobs can act. */
final class LooseClaimsCheck {
    private LooseClaimsCheck() {}

    static List<Diagnosis> of(JsonNode users, JsonNode issuers) {
        Map<String, String> urls = new HashMap<>();
        issuers.path("issuers")
                .forEach(issuer -> urls.put(
                        issuer.path("name").asString(""), issuer.path("url").asString("")));
        List<Diagnosis> findings = new ArrayList<>();
        for (JsonNode user : users.path("users")) {
            Map<String, String> claims = new HashMap<>();
            user.path("claims").forEachEntry((name, value) -> claims.put(name, value.asString("")));
            String name = user.path("name").asString("");
            String issuer = user.path("issuer").asString("");
            if (!claims.isEmpty()) {
                LooseClaims.warnings(name, urls.getOrDefault(issuer, ""), claims)
                        .forEach(warning -> findings.add(new Diagnosis(
                                Diagnosis.Level.WARNING,
                                warning,
                                "Repeat all claims with: parley user put " + name + " --issuer " + issuer
                                        + " --claim ...")));
            }
        }
        return findings;
    }
}
