package dev.parley.consistency.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RequiredFieldsTest {
    @TempDir
    Path directory;

    /** One operation, with further members for its invocation and its completion. */
    private Path history(String f, String invocation, String type, String completion) throws IOException {
        String event = "{'process':0,'f':'%s','type':'%s',%s}\n";
        String text = event.formatted(f, "invoke", invocation) + event.formatted(f, type, completion);
        return Files.writeString(directory.resolve("h.jsonl"), text.replace('\'', '"'));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            write | 'val':1              | ok   | 'val':1              | :1: the field val is unknown; did you mean value?
            read  | 'value':null         | ok   | 'value':null,'val':1 | :2: the field val is unknown; did you mean value?
            hold  | 'time':1             | ok   | 'vaule':1            | :2: the field vaule is unknown; did you mean value?
            write | 'value':1,'Key':'a'  | ok   | 'value':1            | :1: the field Key is unknown; did you mean key?
            write | 'value':1,':key':'a' | ok   | 'value':1            | :1: the field :key is unknown; did you mean key?
            write | 'value':1            | ok   | 'rev':7              | :2: the field rev is unknown; did you mean revision?
            read  | 'value':null         | ok   | 'result':1           | :2: the field value must be the result of the read
            write | 'data':1             | ok   | 'data':1             | :1: the field value must be the argument of the write
            add   | 'element':1          | info | 'time':1             | :1: the field value must be the argument of the add
            """)
    void aMisnamedOrMissingFieldIsRefused(String f, String invocation, String type, String completion, String message)
            throws IOException {
        Path file = history(f, invocation, type, completion);

        String refusal = assertThrows(MalformedHistoryException.class, () -> HistoryReader.read(file))
                .getMessage();
        assertTrue(refusal.startsWith(file + message), refusal);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            read    | 'node':'n1'       | ok   | 'value':null,'latency':3
            read    | 'time':1          | fail | 'error':'timeout'
            write   | 'value':1         | ok   | 'via':'n2'
            write   | 'time':1          | ok   | 'value':1
            write   | 'value':null      | ok   | 'time':1
            write   | 'value':1,'val':2 | ok   | 'valid':true
            acquire | 'time':1          | ok   | 'time':2
            """)
    void otherFieldsAndValuesThatMeanNothingAreOptional(String f, String invocation, String type, String completion)
            throws IOException {
        assertEquals(
                2,
                HistoryReader.read(history(f, invocation, type, completion))
                        .events()
                        .size());
    }
}
