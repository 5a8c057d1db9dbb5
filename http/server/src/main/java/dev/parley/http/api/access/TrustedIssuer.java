package dev.parley.http.api.access;

import dev.parley.http.oidc.Jwt;
import dev.parley.http.oidc.KeySet;
import dev.parley.store.access.IssuerSettings;
import dev.parley.store.view.Access;

/** An issuer with its parsed keys. */
record TrustedIssuer(Access.Issuer entry, KeySet keys) {
    TrustedIssuer(Access.Issuer entry) {
        this(entry, KeySet.ofStored(entry.keys()));
    }

    String name() {
        return entry.name();
    }

    IssuerSettings settings() {
        return entry.settings();
    }

    /** Whether fetching the keys again could make the token valid. */
    boolean mayHaveNewKeyFor(Jwt jwt) {
        return entry.fetchesKeys() && (jwt.keyId().isEmpty() || !keys.ids().contains(jwt.keyId()));
    }
}
