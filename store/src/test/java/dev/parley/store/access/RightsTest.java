package dev.parley.store.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RightsTest {
    private static Rights rights(String... permissions) {
        return Rights.of(List.of(permissions).stream()
                .map(text -> PermissionText.parse(text).orElseThrow())
                .toList());
    }

    private static Need need(String permission) {
        Permission wanted = PermissionText.parse(permission).orElseThrow();
        return Need.of(wanted.verb(), wanted.kind(), wanted.range());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    read key orders/7     | read key orders/*            |
                    read key orders/*     | read key orders/*            |
                    read key orders       | read key orders/*            | read key orders
                    write key orders/7    | read key orders/*            | write key orders/7
                    read config orders/7  | read key orders/*            | read config orders/7
                    read key *            | read key orders/*            | read key [,orders/)
                    read key [a,d)        | read key [a,b);read key [b,) |
                    read key [a,d)        | read key [a,b);read key [c,) | read key b*
                    read key [a,d)        | read key [b,c);read key [a,b)| read key c*
                    read key a            | read key b                   | read key a
                    read cluster          | read cluster                 |
                    write cluster         | read cluster                 | write cluster
                    """)
    void theMissingPartOfARangeIsNamed(String wanted, String had, String missing) {
        Optional<Permission> found = rights(had.split(";")).missing(need(wanted));
        assertEquals(Optional.ofNullable(missing), found.map(Permission::toString));
        assertTrue(Rights.ALL.missing(need(wanted)).isEmpty());
        assertTrue(Rights.NONE.missing(need(wanted)).isPresent());
    }

    @Test
    void whatIsDoneSomewhereTakesOnePermissionOfThatKind() {
        Need need = new Need.Somewhere(Verb.WRITE, AccessKind.KEY);
        assertTrue(rights("write key a").missing(need).isEmpty());
        assertTrue(rights("read key a", "write config a").missing(need).isPresent());
    }

    /** A range is covered when each of its names is: tried with all names there are. */
    @Test
    void aRangeIsCoveredExactlyWhenEveryNameIs() {
        SplittableRandom random = new SplittableRandom(7);
        int covered = 0;
        for (int round = 0; round < 20_000; round++) {
            List<Permission> had = new ArrayList<>();
            for (int i = random.nextInt(5); i > 0; i--) {
                had.add(new Permission(Verb.READ, AccessKind.KEY, range(random)));
            }
            KeyRange wanted = range(random);
            boolean all = true;
            for (char name = 'a'; name <= 'j'; name++) {
                Key key = Key.of(String.valueOf(name));
                all &= !wanted.contains(key)
                        || had.stream().anyMatch(own -> own.range().contains(key));
            }
            Optional<Permission> missing = Rights.of(had).missing(Need.of(Verb.READ, AccessKind.KEY, wanted));
            assertEquals(all, missing.isEmpty(), () -> wanted + " of " + had + ": " + missing);
            missing.ifPresent(part -> {
                assertTrue(!part.range().isEmpty() && wanted.overlaps(part.range()), part::toString);
                assertTrue(had.stream().noneMatch(own -> own.range().overlaps(part.range())), part::toString);
            });
            covered += all ? 1 : 0;
        }
        assertTrue(covered > 2_000 && covered < 18_000, "both must be tried often");
    }

    /** Bounds are single letters, so that the names between them are the letters. */
    private static KeyRange range(SplittableRandom random) {
        char start = (char) ('a' + random.nextInt(10));
        char end = (char) ('a' + random.nextInt(11));
        return PermissionText.parse("read key [" + start + "," + (end == 'k' ? "" : end) + ")")
                .orElseThrow()
                .range();
    }

    @ParameterizedTest
    @CsvSource({
        "read key orders/*",
        "read key *",
        "write lock a",
        "read secret orders/prod/*",
        "manage cluster",
        "'read key [a,c)'",
        "'read key [b,)'",
        "read key with a blank"
    })
    void aPermissionReadsAsItIsWritten(String text) {
        assertEquals(text, PermissionText.parse(text).orElseThrow().toString());
    }

    @ParameterizedTest
    @CsvSource({
        "''",
        "read",
        "read key",
        "reads key a",
        "read keys a",
        "READ key a",
        "write secret a*",
        "manage secret a*"
    })
    void whatIsNoPermissionIsRefused(String text) {
        assertTrue(PermissionText.parse(text).isEmpty());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            write config@test *      | write config shop/test/a          | true
            write config@test *      | write config application/test/*   | true
            write config@test *      | write config shop/prod/test/a     | false
            write config@test *      | write config shop/test2/a         | false
            write config@test *      | write config shop/test            | false
            write config@test *      | write config shop/test*           | false
            write config@test *      | write config /test/a              | false
            write config@test *      | write config shop/_base/a         | false
            write config@test *      | write config shop/_schema         | false
            write config@test *      | write config [a/test/,b/test/z)   | false
            write config@test *      | write config *                    | false
            write config@test *      | write config@test shop/*          | true
            write config@test *      | write config@prod *               | false
            write config@test shop/* | write config bank/test/a          | false
            write config@test shop/* | write config@test *               | false
            write config@_base *     | write config shop/_base/a         | true
            write config *           | write config@prod *               | true
            write config */test/*    | write config shop/test/a          | false
            manage config@test *     | manage config shop/*              | false
            read config@prod *       | read config shop/_base/*          | true
            read config@prod *       | read config shop/_schema*         | true
            read config@prod *       | read config shop/*                | false
            read config@prod *       | read secret shop/prod/*           | false
            read secret@test *       | read secret shop/test/*           | true
            read secret@test *       | read secret shop/prod/*           | false
            """)
    void aProfileLimitsAPermission(String held, String wanted, boolean isCovered) {
        assertEquals(isCovered, rights(held).covers(PermissionText.parse(wanted).orElseThrow()));
    }

    @Test
    void theSchemaPermissionAllowsWritingOnlyTheSchemaOfItsApplication() {
        Rights rights = rights("write schema orders/*");
        assertEquals(Optional.empty(), rights.missing(need("write config orders/_schema")));
        for (String other : List.of(
                "write config billing/_schema",
                "write config orders/prod/pool",
                "manage config orders/_schema",
                "write key orders/_schema")) {
            assertTrue(rights.missing(need(other)).isPresent(), other);
        }
    }
}
