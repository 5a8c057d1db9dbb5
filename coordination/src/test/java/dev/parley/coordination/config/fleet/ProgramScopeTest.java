package dev.parley.coordination.config.fleet;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.coordination.config.fleet.ProgramScope.Reach;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ProgramScopeTest {
    @ParameterizedTest
    @CsvSource({
        "'', dbcache.size, FULL",
        "db, db.pool, FULL",
        "db, db[0].host, FULL",
        "db, db[main].host, FULL",
        "db.pool, db, FULL",
        "db.max-size, db.maxSize, FULL",
        "db, dbcache.size, PARTIAL",
        "db, db-cache.size, PARTIAL",
        "dbcache, db, PARTIAL",
        "db, dbcache.size db.pool, FULL",
        "db, mail.host, NONE"
    })
    void aProgramVouchesOnlyForWholeLevelsOfTheNameThatItUses(String uses, String changed, Reach expected) {
        assertEquals(expected, new ProgramScope(List.of(), uses).reach(List.of(changed.split(" "))));
    }
}
