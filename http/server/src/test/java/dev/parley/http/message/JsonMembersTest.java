package dev.parley.http.message;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.coordination.json.JsonMembers;
import dev.parley.store.data.Bytes;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The forms of merged layers and the other responses spell JSON in the same way. */
class JsonMembersTest {
    @Test
    void theEscapesAreThoseOfTheReleases() {
        byte[] json = JsonMembers.render(members -> members.text("a", "\"\\\n\r\t\b\037\177é/"));
        assertEquals(
                "{\"a\":\"\\\"\\\\\\n\\r\\t\\u0008\\u001f\\u007fé/\"}",
                Bytes.wrap(json).utf8());
    }

    @Test
    void bothWritersGiveTheSameBytes() {
        var random = new Random(1);
        Bytes value = Bytes.utf8("[1.0,\r\n 2]");
        for (int round = 0; round < 200; round++) {
            List<String> names = random.ints(random.nextInt(4), 0, 8)
                    .mapToObj(length -> new String(random.ints(length, 0, 200).toArray(), 0, length))
                    .toList();
            JsonWriter expected = new JsonWriter(16).object().name("items").array();
            names.forEach(name -> expected.object()
                    .member(name)
                    .value(value)
                    .name("of")
                    .object()
                    .member(name)
                    .text(name)
                    .end()
                    .end());
            byte[] actual = JsonMembers.render(json -> json.objects("items", names, (name, members) -> {
                members.value(name, value);
                members.object("of", inner -> inner.text(name, name));
            }));
            assertArrayEquals(expected.endArray().end().toBytes(), actual, names::toString);
        }
    }
}
