package dev.parley.store.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.access.IssuerSettings;
import dev.parley.store.access.PermissionText;
import dev.parley.store.access.Permissions;
import dev.parley.store.access.UserBinding;
import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.Command;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.IssuerCommand;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.ProtectedScope;
import dev.parley.store.command.ProtectionCommand;
import dev.parley.store.command.ProtectionPolicy;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.view.Access;
import dev.parley.store.view.Access.Family;
import dev.parley.store.view.Protections;
import java.net.URL;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class IssuerHandlerTest {
    private static final String URL = "https://id.example";
    private static final Bytes KEYS = Bytes.utf8("keys");
    private static final long DAY = Duration.ofDays(1).toMillis();

    private final StateScript script = new StateScript();
    private final long epoch = script.leadUpgraded();
    private int sessions;

    @BeforeEach
    void enforce() {
        script.run(new LeaderCommand.RaiseFormatLevel(epoch, EntryCodec.LEVEL_OF_TEAMS));
        var manageAccess =
                new Permissions(List.of(PermissionText.parse("manage access *").orElseThrow()));
        stores(new AccessCommand.PutRole("admins", manageAccess));
        stores(new AccessCommand.PutUser("ann", List.of(Access.ROOT), ""));
        run(new AccessCommand.SetMode(Access.Mode.ENFORCE.ordinal()));
        stores(issuer(URL, "secret"));
    }

    private Outcome run(Command command) {
        return script.run(Submission.of(command).by(Submission.OPERATOR));
    }

    private void stores(Command command) {
        assertInstanceOf(Outcome.AccessStored.class, run(command));
    }

    private void refuses(Command command) {
        long before = script.revision();
        assertInstanceOf(Outcome.AccessRefused.class, run(command));
        assertEquals(before, script.revision());
    }

    private static Command issuer(String url, String secret) {
        var groups = List.of(new IssuerSettings.GroupRole("/a", "admins"), new IssuerSettings.GroupRole("/r", "root"));
        var settings = new IssuerSettings(url, "parley", secret, "", groups, "groups", "", List.of(), "");
        return new IssuerCommand.PutIssuer("corp", settings, secret.isEmpty(), Bytes.EMPTY);
    }

    private Command signIn(String subject, String name, String... roles) {
        return new IssuerCommand.SignIn("corp", subject, name, List.of(roles), "t" + ++sessions, Bytes.EMPTY, DAY);
    }

    private static Command workload(String name, Map<String, String> claims) {
        return new AccessCommand.PutBoundUser(name, List.of(), "", new UserBinding.Workload("corp", claims));
    }

    private Access.Issuer stored() {
        return Access.issuer(script.map, "corp", script.revision()).orElseThrow();
    }

    private Access.User user(String name) {
        return Access.user(script.map, name, script.revision()).orElseThrow();
    }

    private List<String> names(Family family) {
        List<String> names = Access.all(script.map, family, script.revision()).stream()
                .map(Access.Entry::name)
                .toList();
        assertEquals(names.size(), SystemKeys.number(script.map, SystemKeys.accessCount(family.text()), 0));
        return names;
    }

    @Test
    void managingAllOfAccessControlDoesNotIncludeIssuersOrTheClaimsOfRoot() {
        stores(new AccessCommand.PutUser("bob", List.of("admins"), ""));
        for (Command command : List.of(
                issuer(URL, ""),
                new IssuerCommand.DeleteIssuer("corp"),
                new IssuerCommand.StoreKeys("corp", stored().revision(), KEYS),
                signIn("1", "eve", "admins"),
                workload("ann", Map.of("sub", "bob")))) {
            assertEquals(
                    new Outcome.Denied("have the role root"),
                    script.run(Submission.of(command).by("bob")));
        }
    }

    @Test
    void aSlowFetchCannotOverwriteNewerKeys() {
        long before = stored().revision();
        stores(new IssuerCommand.StoreKeys("corp", before, KEYS));
        stores(new IssuerCommand.StoreKeys("corp", before, KEYS));
        refuses(new IssuerCommand.StoreKeys("corp", before, Bytes.utf8("withdrawn")));
        assertEquals(before + 1, script.revision());
    }

    @Test
    void theKeysAndTheSecretStayWithTheirUrl() {
        stores(new IssuerCommand.StoreKeys("corp", stored().revision(), KEYS));
        stores(issuer(URL, ""));
        assertEquals(
                List.of(KEYS, "secret"),
                List.of(stored().keys(), stored().settings().clientSecret()));
        stores(issuer("https://other.example", ""));
        assertEquals(
                List.of(Bytes.EMPTY, ""),
                List.of(stored().keys(), stored().settings().clientSecret()));
    }

    @Test
    void aPersonIsIdentifiedByIssuerAndSubject() {
        Command first = signIn("1", "bob@example.com", "admins");
        stores(first);
        refuses(first);
        refuses(signIn("2", "bob@example.com", "admins"));
        refuses(signIn("2", "ann", "admins"));
        refuses(signIn("2", "stranger"));
        refuses(signIn("2", "eve", "unmapped"));
        refuses(issuer("https://other.example", ""));
        refuses(workload("bob@example.com", Map.of("sub", "2")));
        refuses(new AccessCommand.PutUser("bob@example.com", List.of(), "hash"));

        stores(signIn("1", "robert@example.com"));
        assertEquals(List.of("ann", "bob@example.com"), names(Family.USER));
        assertEquals(List.of(), user("bob@example.com").roles());
    }

    @Test
    void peopleCannotUseUpTheTokensOfOtherUsers() {
        SystemKeys.putNumber(script.map, SystemKeys.accessCount(Family.TOKEN.text()), 89_999);
        stores(signIn("1", "bob", "admins"));
        assertInstanceOf(Outcome.LimitReached.class, run(signIn("1", "bob", "admins")));
        assertInstanceOf(Outcome.LimitReached.class, run(new AccessCommand.PutToken("own", "bob", Bytes.EMPTY, DAY)));
        stores(new AccessCommand.PutToken("local", "ann", Bytes.EMPTY, DAY));
    }

    @Test
    void theLastLocalAdministratorCannotBeReplacedByAPerson() {
        stores(signIn("1", "bob", "root"));
        refuses(new AccessCommand.DeleteUser("ann"));
    }

    @Test
    void claimsThatAreCertainToBeAmbiguousAreRefused() {
        stores(workload("main", Map.of("repo", "42", "ref", "main")));
        stores(workload("main", Map.of("repo", "42", "ref", "main")));
        stores(workload("next", Map.of("repo", "42", "ref", "next")));
        refuses(workload("wider", Map.of("repo", "42")));
        refuses(workload("narrower", Map.of("repo", "42", "ref", "main", "job", "x")));
    }

    @Test
    void deletingAnIssuerDeletesItsPeopleButWaitsForItsWorkloads() {
        refuses(new AccessCommand.DeleteRole("admins"));
        stores(signIn("1", "bob", "admins"));
        stores(workload("deploy", Map.of("repo", "42")));
        stores(new AccessCommand.PutUser("deploy", List.of("admins"), ""));
        refuses(new IssuerCommand.DeleteIssuer("corp"));

        stores(new AccessCommand.PutBoundUser("deploy", List.of(), "", new UserBinding.Local()));
        assertInstanceOf(Outcome.Acknowledged.class, run(new IssuerCommand.DeleteIssuer("corp")));
        assertEquals(List.of("ann", "deploy"), names(Family.USER));
        assertEquals(List.of(), names(Family.TOKEN));
    }

    @Test
    void issuersKeysAndClaimsSurviveARestore() {
        stores(new IssuerCommand.StoreKeys("corp", stored().revision(), KEYS));
        stores(workload("deploy", Map.of("repo", "42")));
        var before = List.of(stored(), user("deploy"));
        RestoreCleanup.begin(script.map);
        assertEquals(before, List.of(stored(), user("deploy")));
    }

    @Test
    void expiredTokensAreDeletedButNotByAClockThatIsBrieflyWrong() {
        stores(new AccessCommand.PutToken("expired", "ann", Bytes.EMPTY, DAY));
        stores(new AccessCommand.PutToken("later", "ann", Bytes.EMPTY, 30 * DAY));
        stores(new AccessCommand.PutToken("never", "ann", Bytes.EMPTY, 0));
        tickThrough(script, epoch, 2 * DAY, 1.5);
        assertEquals(List.of("later", "never"), names(Family.TOKEN));

        tickThrough(script, epoch, 1_000 * DAY, 0.9);
        tickThrough(script, epoch, 3 * DAY, 2);
        assertEquals(List.of("later", "never"), names(Family.TOKEN));
    }

    @Test
    void ticksBelowLevelElevenDeleteNoToken() {
        var old = new StateScript();
        long oldEpoch = old.leadUpgraded();
        old.run(new LeaderCommand.RaiseFormatLevel(oldEpoch, EntryCodec.LEVEL_OF_TEAMS - 1));
        old.run(new AccessCommand.PutUser("ann", List.of(), ""));
        old.run(new AccessCommand.PutToken("expired", "ann", Bytes.EMPTY, 1));
        tickThrough(old, oldEpoch, DAY, 3);
        assertTrue(Access.token(old.map, "expired", old.revision()).isPresent());
    }

    private static void tickThrough(StateScript script, long epoch, long fromMillis, double intervals) {
        for (long passed = 0; passed <= intervals * TokenSweep.INTERVAL.toMillis(); passed += 2_000) {
            script.run(new LeaderCommand.Tick(epoch, fromMillis + passed));
        }
    }

    @Test
    void peopleWhoAreDeletedWithTheirIssuerLoseTheirExemptions() {
        script.run(new LeaderCommand.RaiseFormatLevel(epoch, EntryCodec.LEVEL_OF_PLANS));
        stores(signIn("s1", "bob", "admins"));
        run(new ProtectionCommand.Protect(
                new ProtectedScope.Selection(List.of(ProtectedScope.profile("prod"))),
                new ProtectionPolicy(1, List.of(), List.of("ann", "bob"), Duration.ZERO)));

        run(new IssuerCommand.DeleteIssuer("corp"));
        assertEquals(
                List.of("ann"),
                Protections.all(script.map, script.revision())
                        .getFirst()
                        .policy()
                        .exemptUsers());
    }

    @Test
    void aNewClientSecretReplacesTheOldOne() {
        stores(issuer(URL, "rotated"));
        assertEquals("rotated", stored().settings().clientSecret());
    }

    @Test
    void anIssuerWithOnlyWorkloadsCanChangeItsUrl() {
        stores(workload("ci", Map.of("sub", "ci")));
        stores(issuer("https://other.example", ""));
    }

    @Test
    void aWorkloadCannotBeBoundToAnUnknownIssuer() {
        run(new IssuerCommand.DeleteIssuer("corp"));
        assertEquals(new Outcome.AccessUnknown("issuer", "corp"), run(workload("ci", Map.of("sub", "ci"))));
    }

    @Test
    void aRoleThatNoIssuerGrantsCanBeDeleted() {
        stores(new AccessCommand.PutRole("unused", new Permissions(List.of())));
        run(new AccessCommand.DeleteRole("unused"));
        assertEquals(List.of("admins"), names(Family.ROLE));
    }
}
