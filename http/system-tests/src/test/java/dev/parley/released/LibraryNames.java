package dev.parley.released;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Lists the public names of the libraries for Python, Node.js and Go. It relies on the indentation of their formatted sources, and so needs
 * none of these languages' tools. A declaration that it stops recognising is reported as missing.
 */
final class LibraryNames {
    private final SortedSet<String> names = new TreeSet<>();

    private LibraryNames() {}

    /** @param root of a clone */
    static SortedSet<String> in(Path root) throws IOException {
        var found = new LibraryNames();
        Path python = root.resolve("http/client-python/src/parley");
        String exports = find("^__all__ = \\[(.*?)]", sources(python, "__init__\\.py"))
                .getFirst()
                .group(1);
        found.addPython("python ", sources(python, ".*\\.py"), find("\"(\\w+)\"", exports));
        String testing = sources(python, "testing\\.py");
        found.addPython("python testing.", testing, find("^(?:class|def) ([A-Za-z]\\w*)", testing));
        found.addNode(sources(root.resolve("http/client-node"), "index\\.d\\.ts"));
        found.addGo(sources(root.resolve("http/client-go"), ".*(?<!_test)\\.go"));
        return found.names;
    }

    private void addPython(String module, String documentedSource, List<MatchResult> exports) {
        String source = documentedSource.replaceAll("(?s)\"\"\".*?\"\"\"", "");
        for (MatchResult export : exports) {
            String name = export.group(1);
            names.add(module + name);
            addPythonFunctions(module, "^(?:async )?def (" + name + ")", source);
            for (MatchResult type : find("^class " + name + "\\b(.*?)(?=^\\S|\\z)", source)) {
                String prefix = module + name + ".";
                add(prefix, "^ {4}([a-z]\\w*): ", type.group(1));
                add(prefix, "^ {8}self\\.([a-z]\\w*)(?::| =) ", type.group(1));
                // Programs get the other classes' instances from a client, so those constructors are internal.
                String special = name.matches("Client|FakeBinding") ? "__\\w+__" : "__(?!init)\\w+__";
                addPythonFunctions(prefix, "^ {4}(?:async )?def ([a-z]\\w*|" + special + ")", type.group(1));
            }
        }
    }

    /** Callers can pass arguments by keyword, which makes the names of the parameters public too. */
    private void addPythonFunctions(String prefix, String declaration, String source) {
        for (MatchResult function : find(declaration + "(\\(.*?)\\) ->", source)) {
            names.add(prefix + function.group(1));
            if (!function.group(1).matches("__(?!init)\\w+")) {
                add(prefix + function.group(1) + " parameter ", "[(,]\\s*([a-z]\\w*): ", function.group(2));
            }
        }
    }

    private void addNode(String source) {
        add("node ", "^export \\w+ (\\w+)", source);
        for (MatchResult type : find("^export (?:class|interface) (\\w+)(.*?)^}", source)) {
            add("node " + type.group(1) + ".", "^ {2}(?:readonly )?(\\w+)[?:(<]", type.group(2));
        }
    }

    private void addGo(String source) {
        add("go ", "^(?:func|type|var|const) ([A-Z]\\w*)", source);
        for (MatchResult group : find("^(?:var|const) \\((.*?)^\\)", source)) {
            add("go ", "^\\t([A-Z]\\w*)", group.group(1));
        }
        for (MatchResult method : find("^func \\(\\w+ \\*?([A-Z]\\w*)[^)]*\\) ([A-Z]\\w*)", source)) {
            names.add("go " + method.group(1) + "." + method.group(2));
        }
        for (MatchResult type : find("^type ([A-Z]\\w*)[^\\n]*\\{$(.*?)^}", source)) {
            add("go " + type.group(1) + ".", "(?:^\\t|\\G, )([A-Z]\\w*)", type.group(2));
        }
    }

    private void add(String prefix, String pattern, String source) {
        find(pattern, source).forEach(match -> names.add(prefix + match.group(1)));
    }

    private static List<MatchResult> find(String pattern, String source) {
        return Pattern.compile(pattern, Pattern.MULTILINE | Pattern.DOTALL)
                .matcher(source)
                .results()
                .toList();
    }

    private static String sources(Path directory, String namePattern) throws IOException {
        var text = new StringBuilder();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.sorted().toList()) {
                if (file.getFileName().toString().matches(namePattern)) {
                    text.append(Files.readString(file));
                }
            }
        }
        return text.toString();
    }
}
