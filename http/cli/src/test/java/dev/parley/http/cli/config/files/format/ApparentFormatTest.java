package dev.parley.http.cli.config.files.format;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.node.config.ConfigException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files whose content is not what their name says. In the tables, a semicolon stands for a line break. */
final class ApparentFormatTest {
    private final List<String> warnings = new ArrayList<>();

    private String parse(String name, String text, Charset charset) {
        return FileFormat.of(name)
                .orElseThrow()
                .parse(text.replace(";", "\r\n").getBytes(charset), new Diagnostics(name, warnings::add))
                .toString();
    }

    private static Optional<String> misnamedAs(String name, String text, Charset charset) {
        return FileFormat.of(name)
                .orElseThrow()
                .misnamedAs(text.replace(";", "\r\n").getBytes(charset))
                .map(ApparentFormat::explanation);
    }

    private static String item(String key, String value) {
        return "{\"id\":0,\"namespaceId\":0,\"key\":\"" + key + "\",\"value\":\"" + value + "\",\"lineNum\":1}";
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        a.properties | {;  "password": "hunter2";}                   | JSON
        a.properties | [{"password":"hunter2"}]                      | JSON
        a.properties | <?xml?>;<a>hunter2</a>;<a>hunter2</a>         | XML
        a.properties | ;# db;db:;  password: hunter2                 | YAML
        a.properties | a: 1;hosts:;- hunter2                         | YAML
        a.properties | a=1;[db];password=hunter2                     | TOML or INI
        a.properties | export PASSWORD=hunter2                       | an env file
        a.properties | USER=a;PASSWORD="hunter2"                     | an env file
        a.yml        | greeting=Hello: hunter2                       | properties or an env file
        """)
    void aMisnamedFileThatCanBeParsedIsRecognized(String name, String text, String format) {
        for (Charset charset : List.of(UTF_8, UTF_16)) {
            parse(name, text, charset);
            assertEquals(Optional.of("the file looks like " + format), misnamedAs(name, text, charset));
            assertEquals(List.of(), warnings);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        a.json       | db:;  password: hunter2                        | looks like YAML
        a.yml        | password=hunter2                               | looks like properties
        a.env        | {"password":"hunter2"}                         | looks like JSON
        a.toml       | <a>hunter2</a>                                 | looks like XML
        a.properties | PK\3\4hunter2                                  | compressed archive
        a.properties | [{"key":"a","flags":0,"value":"hunter2="}]     | parley import consul
        a.json       | [;{"Flags":0,"Key":"a","Value":"hunter2="}]    | parley import consul
        a.properties | [{"lineNum":1,"key":"a","value":["hunter2"]}]  | item 1 of Apollo
        a.properties | [{"lineNum":1,"key":"a","value":"hunter2       | line 1
        a.yml        | [{"lineNum":1,"key":"a","value":"hunter2"}]    | --format properties
        """)
    void aRefusalNamesTheFormat(String name, String text, String expected) {
        String message = String.valueOf(assertThrows(ConfigException.class, () -> parse(name, text, UTF_8))
                .getMessage());
        assertTrue(message.contains(expected), message);
        assertFalse(message.contains("hunter2"), message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        a.properties | DB_POOL=1;db.user: a;empty:;next=1
        a.properties | text=\\;[section];more=\\;export A=1
        a.yml        | {"a": 1}
        a.yml        | script: >;  export A=1;  [section]
        a.env        | TEXT=">;db:;  pool: 1"
        a.json       | /*;db:;  pool: 1;*/ {}
        a.toml       | A="1"
        """)
    void anOrdinaryFileGetsNoWarning(String name, String text) {
        parse(name, text, UTF_8);
        assertEquals(List.of(), warnings);
        assertEquals(Optional.empty(), misnamedAs(name, text, UTF_8));
    }

    @Test
    void theItemsOfApollosExportAreRead() {
        String items = "[" + item("", "") + "," + item("db.url", "a\\u003db\\\\c") + "," + item("empty", "") + "]";
        assertEquals("[{\"db.url\":\"a=b\\\\c\",\"empty\":\"\"}]", parse("a.properties", items, UTF_16));
        assertEquals("[]", parse("a.properties", "[]", UTF_8));
        assertEquals("[{\"db\":{\"pool\":1}}]", parse("a.yml", "[" + item("content", "db:\\n  pool: 1") + "]", UTF_8));
        assertEquals("[{\"a\":1}]", parse("a.json", "[" + item("content", "{\\\"a\\\":1}") + "]", UTF_8));
        assertEquals(List.of(), warnings);
    }
}
