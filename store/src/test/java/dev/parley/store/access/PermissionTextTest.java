package dev.parley.store.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PermissionTextTest {
    private static final byte[] AWKWARD = {'a', '*', '[', ')', ',', '%', '2', ' ', '\t', '\n', 0, -1, -61, -92};

    private static String shown(KeyRange range) {
        return new Permission(Verb.READ, AccessKind.KEY, range).toString();
    }

    @Test
    void onlyNamesThatWouldBeMisreadAreEncoded() {
        assertEquals("read key:encoded /lit%2A", shown(KeyRange.single(Key.of("/lit*"))));
        assertEquals("read key:encoded %5Ba%2C%29", shown(KeyRange.single(Key.of("[a,)"))));
        assertEquals("read key:encoded %20*", shown(KeyRange.prefix(Bytes.utf8(" "))));
        assertEquals("read key 100% a*b/ä**", shown(KeyRange.prefix(Bytes.utf8("100% a*b/ä*"))));
    }

    @Test
    void whatIsShownReadsBackTheSame() {
        Random random = new Random(37);
        for (int round = 0; round < 5_000; round++) {
            Bytes start = name(random);
            for (KeyRange range : List.of(
                    KeyRange.single(new Key(start)),
                    KeyRange.prefix(start),
                    new KeyRange(start, Optional.empty()),
                    new KeyRange(start, Optional.of(name(random))))) {
                var permission = new Permission(Verb.READ, round % 2 == 0 ? AccessKind.KEY : AccessKind.CLUSTER, range);
                assertEquals(Optional.of(permission), PermissionText.parse(permission.toString()));
                var limited = new Permission(Verb.WRITE, AccessKind.CONFIG, range, Optional.of("encoded"));
                assertEquals(Optional.of(limited), PermissionText.parse(limited.toString()));
            }
        }
    }

    private static Bytes name(Random random) {
        byte[] name = new byte[1 + random.nextInt(5)];
        for (int i = 0; i < name.length; i++) {
            name[i] = AWKWARD[random.nextInt(AWKWARD.length)];
        }
        return Bytes.wrap(name);
    }

    @Test
    void brokenEscapesAndOverlongBoundsAreNoPermission() {
        for (String names : List.of("a%", "a%2", "%zz*", "[a,%ä)", "a".repeat(100_000) + "*")) {
            assertEquals(Optional.empty(), PermissionText.parse("read key:encoded " + names));
        }
    }

    @Test
    void onlyConfigAndSecretTakeAProfileAndOnlyOne() {
        for (String text :
                List.of("key@prod *", "cluster@prod", "config@ *", "config@* *", "config@a,b *", "config@a/b *")) {
            assertEquals(Optional.empty(), PermissionText.parse("read " + text), text);
        }
    }

    @Test
    void aRoleWithAProfileWaitsForTheUpgrade() {
        var permissions = new Permissions(
                List.of(PermissionText.parse("read config@prod *").orElseThrow()));
        assertEquals(EntryCodec.LEVEL_OF_TEAMS, new AccessCommand.PutRole("r", permissions).sinceLevel());
    }

    @ParameterizedTest
    @CsvSource({
        "key a/*/b,true",
        "lock *-job,true",
        "key a/**,true",
        "key a/*,false",
        "key *,false",
        "key:encoded a%2A,false"
    })
    void aStarInsideANameGetsAWarning(String text, boolean warns) {
        assertEquals(
                warns,
                PermissionText.warning(PermissionText.parse("read " + text).orElseThrow())
                        .isPresent());
    }
}
