package dev.parley.released;

import dev.parley.http.cli.CommandTree;
import dev.parley.http.cli.shared.terminal.StandardOutput;
import dev.parley.http.cli.shared.terminal.StreamKind;
import dev.parley.http.cli.shared.terminal.Terminal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import picocli.CommandLine;

/** Executes one command after the other in one process, which is much quicker than a process for each. */
final class ReleasedCommandLineShell {
    /** What a command answered. */
    record Answer(int exitCode, String out, String err) {}

    private static final Pattern WORD = Pattern.compile("(?:'[^']*'|[^\\s'])+");

    private final DataOutputStream requests;
    private final DataInputStream answers;

    /** Talks to a process whose program is this class. */
    ReleasedCommandLineShell(Process process) {
        requests = new DataOutputStream(process.getOutputStream());
        answers = new DataInputStream(process.getInputStream());
    }

    /** @param line words that single quotes may group, with variables in braces, and any standard input after {@code <<<} */
    Answer execute(String line, Map<String, String> variables) throws IOException {
        String command = line;
        for (Map.Entry<String, String> variable : variables.entrySet()) {
            command = command.replace("{" + variable.getKey() + "}", variable.getValue());
        }
        String[] parts = (command + " <<< ").split(" <<< ", 3);
        return execute(
                WORD.matcher(parts[0])
                        .results()
                        .map(word -> word.group().replace("'", ""))
                        .toList(),
                parts[1]);
    }

    private Answer execute(List<String> arguments, String input) throws IOException {
        requests.writeInt(arguments.size());
        for (String argument : arguments) {
            requests.writeUTF(argument);
        }
        requests.writeUTF(input);
        requests.flush();
        try {
            return new Answer(answers.readInt(), text(), text());
        } catch (EOFException ended) {
            throw new IOException("The program ended instead of answering " + arguments, ended);
        }
    }

    private String text() throws IOException {
        return new String(answers.readNBytes(answers.readInt()), StandardCharsets.UTF_8);
    }

    public static void main(String[] none) throws IOException {
        var requests = new DataInputStream(System.in);
        var answers = new DataOutputStream(System.out);
        while (true) {
            List<String> arguments = new ArrayList<>();
            for (int left = requests.readInt(); left > 0; left--) {
                arguments.add(requests.readUTF());
            }
            System.setIn(new ByteArrayInputStream(requests.readUTF().getBytes(StandardCharsets.UTF_8)));
            var out = new ByteArrayOutputStream();
            var err = new ByteArrayOutputStream();
            System.setOut(new PrintStream(out, true));
            System.setErr(new PrintStream(err, true));
            var pipe = new StandardOutput(System.out, StreamKind.OTHER);
            var terminal = Terminal.of(System.in, StreamKind.OTHER, pipe, System.err, System.getenv());
            CommandLine line = CommandTree.of(terminal, arguments).line();
            answers.writeInt(line.execute(arguments.toArray(String[]::new)));
            line.getOut().flush();
            line.getErr().flush();
            for (ByteArrayOutputStream stream : List.of(out, err)) {
                answers.writeInt(stream.size());
                stream.writeTo(answers);
            }
            answers.flush();
        }
    }
}
