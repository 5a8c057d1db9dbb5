package dev.parley.store.access;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bounds;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Limits;
import java.util.Collection;
import java.util.List;

/**
 * What an administrator configures for an OpenID Connect provider, apart from its keys.
 *
 * @param url the exact value of the claim {@code iss}
 * @param audience a value that the claim {@code aud} must contain; also the client id with which people sign in
 * @param clientSecret empty for a public client
 * @param caPem the certificate authorities that the provider's TLS certificate is checked against; empty for the JVM's
 * @param groupsClaim the claim that lists a person's groups
 * @param nameClaim the claim that becomes a person's user name; empty for the default
 * @param scopes the scopes that a sign-in requests in addition to the standard ones
 * @param consoleUrl the cluster's address as browsers reach it; may be empty
 */
public record IssuerSettings(
        String url,
        String audience,
        String clientSecret,
        String caPem,
        List<GroupRole> groups,
        String groupsClaim,
        String nameClaim,
        List<String> scopes,
        String consoleUrl) {
    public static final int GROUPS_MAX = 500;
    public static final int CA_BYTES_MAX = 32 << 10;
    public static final String DEFAULT_GROUPS_CLAIM = "groups";

    /** Grants a role to the members of a group. */
    public record GroupRole(String group, String role) {
        public GroupRole {
            Bounds.text("group", group);
            Bounds.name(role);
        }
    }

    public IssuerSettings {
        Bounds.text("url", url);
        Bounds.text("audience", audience);
        Bounds.text("client secret", clientSecret);
        Bounds.size("ca", Bytes.utf8(caPem), CA_BYTES_MAX);
        groups = Bounds.list("groups", groups, GROUPS_MAX);
        Bounds.text("groups claim", groupsClaim);
        Bounds.text("name claim", nameClaim);
        scopes = Bounds.list("scopes", scopes, Limits.LABELS_MAX);
        scopes.forEach(scope -> Bounds.text("scope", scope));
        Bounds.text("console url", consoleUrl);
    }

    /** An issuer without groups serves only workloads. */
    public boolean signsInPeople() {
        return !groups.isEmpty();
    }

    /** The roles of a member of these groups, in alphabetical order. */
    public List<String> rolesOf(Collection<String> memberships) {
        return groups.stream()
                .filter(mapping -> memberships.contains(mapping.group()))
                .map(GroupRole::role)
                .distinct()
                .sorted()
                .toList();
    }

    /** Whether any group gets this role. */
    public boolean grants(String role) {
        return groups.stream().anyMatch(mapping -> mapping.role().equals(role));
    }

    public IssuerSettings withClientSecret(String secret) {
        return new IssuerSettings(url, audience, secret, caPem, groups, groupsClaim, nameClaim, scopes, consoleUrl);
    }

    public void writeTo(BinaryWriter out) {
        out.text(url)
                .text(audience)
                .text(clientSecret)
                .longBytes(Bytes.utf8(caPem))
                .i32(groups.size());
        groups.forEach(mapping -> out.text(mapping.group()).text(mapping.role()));
        out.text(groupsClaim).text(nameClaim).i32(scopes.size());
        scopes.forEach(out::text);
        out.text(consoleUrl);
    }

    public static IssuerSettings read(BinaryReader in) {
        return new IssuerSettings(
                in.text(),
                in.text(),
                in.text(),
                in.longBytes(CA_BYTES_MAX).utf8(),
                in.list(GROUPS_MAX, () -> new GroupRole(in.text(), in.text())),
                in.text(),
                in.text(),
                in.list(Limits.LABELS_MAX, in::text),
                in.text());
    }

    /** Keeps the client secret out of logs. */
    @Override
    public String toString() {
        return "IssuerSettings[" + url + ", " + audience + "]";
    }
}
