package dev.parley.http.cli.shared.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.message.Percent;
import java.net.MalformedURLException;
import org.junit.jupiter.api.Test;

/** Names as other systems write them. */
class ForeignNamesTest {
    @Test
    void aNodeMayHaveAnUnderscoreInItsHostName() throws MalformedURLException {
        NodeUrl node = NodeUrl.parse("shop_parley:7070").orElseThrow();

        assertEquals("shop_parley", node.at("/readyz").toURL().getHost());
    }

    @Test
    void aNameWithASlashStaysOnePathSegment() {
        assertEquals("jobs%2Fnightly", Percent.encodeName("jobs/nightly"));
    }
}
