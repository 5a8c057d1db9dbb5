package build;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ImportTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * Deletes the stale classes in each module's {@code target/quick}, before Maven compiles the sources that have no class there.
 *
 * <p>Maven has two modes. One recompiles a module and all of its dependents after any edit, which takes a minute. The other compiles only
 * the edited files, so their callers keep the old signatures and the old values of constants. This program makes the second mode safe.
 *
 * <p>A class depends only on the <em>declarations</em> of other classes, and not on their method bodies, comments or private methods. Each
 * directory of classes therefore has a fingerprint of the declarations that it was compiled against: its own, and those of the modules that
 * it depends on. While the fingerprint stays the same, only the classes of edited files are stale. When it changes, the whole directory is.
 *
 * <p>Usage: {@code java StaleClasses.java <repository>}
 */
public final class StaleClasses {
    private static final Pattern MODULE = Pattern.compile("<module>(.*)</module>");
    private static final Pattern OWN_ARTIFACT = Pattern.compile("(?m)^  <artifactId>(.*)</artifactId>");
    private static final Pattern ANY_ARTIFACT = Pattern.compile("<artifactId>(.*)</artifactId>");

    private StaleClasses() {}

    /** The fingerprints of a module's main classes and test classes. */
    private record Fingerprints(String main, String test) {}

    /** A source file as the last run saw it. Its declarations are parsed again only when its modification time changes. */
    private record Source(String modified, String declarations) {}

    public static void main(String[] arguments) throws IOException {
        Path repository = Path.of(arguments[0]);
        String parentPom = Files.readString(repository.resolve("pom.xml"));
        Map<String, Fingerprints> byArtifact = new HashMap<>();
        // The parent lists each module after the modules that it depends on.
        for (String name : matches(MODULE, parentPom)) {
            Path module = repository.resolve(name);
            String pom = Files.readString(module.resolve("pom.xml"));
            List<Fingerprints> dependencies = matches(ANY_ARTIFACT, pom).stream()
                    .filter(byArtifact::containsKey)
                    .map(byArtifact::get)
                    .toList();
            String mainInputs = parentPom
                    + pom
                    + contents(module.resolve("src/main/proto"))
                    + dependencies.stream().map(Fingerprints::main).toList();
            String main =
                    deleteStale(module.resolve("src/main/java"), module.resolve("target/quick/classes"), mainInputs);
            String testInputs =
                    main + dependencies.stream().map(Fingerprints::test).toList();
            String test = deleteStale(
                    module.resolve("src/test/java"), module.resolve("target/quick/test-classes"), testInputs);
            byArtifact.put(matches(OWN_ARTIFACT, pom).getFirst(), new Fingerprints(main, test));
        }
    }

    /**
     * Deletes the stale classes of one source directory, and returns its fingerprint.
     *
     * @param inputs everything outside the source directory that the classes depend on
     */
    private static String deleteStale(Path sources, Path classes, String inputs) throws IOException {
        Path index = Path.of(classes + ".index");
        List<String> recorded = Files.exists(index) ? Files.readAllLines(index) : List.of();
        Map<String, Source> previous = new HashMap<>();
        recorded.stream()
                .skip(1)
                .map(line -> line.split(" ", 3))
                .filter(fields -> fields.length == 3)
                .forEach(fields -> previous.put(fields[2], new Source(fields[0], fields[1])));

        Map<String, Source> current = new TreeMap<>();
        for (Path file : filesBelow(sources)) {
            String name = sources.relativize(file).toString();
            if (!name.endsWith(".java")) {
                continue;
            }
            String modified = Files.getLastModifiedTime(file).toString();
            Source source = previous.getOrDefault(name, new Source("never", "none"));
            if (!source.modified().equals(modified)) {
                // Maven would miss a file that was replaced by an older copy.
                Files.deleteIfExists(classes.resolve(name.replaceFirst("java$", "class")));
                // A syntax error fails the build anyway, and its correction should not cost a whole compilation.
                source = new Source(modified, declarations(file).orElse(source.declarations()));
            }
            current.put(name, source);
        }

        var declared = new StringBuilder(inputs);
        current.forEach((name, source) -> declared.append(name).append(source.declarations()));
        String fingerprint = hash(declared.toString());
        if (recorded.isEmpty() || !recorded.getFirst().equals(fingerprint)) {
            for (Path file : filesBelow(classes)) {
                Files.delete(file);
            }
        }

        // The index is written last, so the next run repeats the deletions of a run that was interrupted.
        List<String> lines = new ArrayList<>(List.of(fingerprint));
        current.forEach((name, source) -> lines.add(source.modified() + " " + source.declarations() + " " + name));
        Files.createDirectories(classes);
        Files.write(index, lines);
        return fingerprint;
    }

    /** Returns a hash of a file's declarations, or nothing if the file has a syntax error. */
    private static Optional<String> declarations(Path file) throws IOException {
        var errors = new DiagnosticCollector<JavaFileObject>();
        var task = (JavacTask) Parser.COMPILER.getTask(
                null, Parser.FILES, errors, List.of("-proc:none"), null, Parser.FILES.getJavaFileObjects(file));
        CompilationUnitTree unit = task.parse().iterator().next();
        if (!errors.getDiagnostics().isEmpty()) {
            return Optional.empty();
        }
        var types = new StringBuilder().append(unit.getPackage());
        unit.getTypeDecls().forEach(type -> describe(type, types));
        String text = types.toString();
        List<String> imports = unit.getImports().stream()
                .filter(imported -> isUsedIn(text, imported))
                .map(Tree::toString)
                .toList();
        return Optional.of(hash(imports + text));
    }

    /** Loads the compiler only if a file has changed. */
    private static final class Parser {
        static final JavaCompiler COMPILER = ToolProvider.getSystemJavaCompiler();
        static final StandardJavaFileManager FILES =
                COMPILER.getStandardFileManager(null, null, StandardCharsets.UTF_8);
    }

    private static boolean isUsedIn(String declarations, ImportTree imported) {
        String name = imported.getQualifiedIdentifier().toString().replaceFirst(".*\\.", "");
        return name.equals("*") || declarations.contains(name);
    }

    private static void describe(Tree tree, StringBuilder text) {
        if (tree instanceof ClassTree type) {
            text.append(Arrays.asList(
                    type.getModifiers(),
                    type.getKind(),
                    type.getSimpleName(),
                    type.getTypeParameters(),
                    type.getExtendsClause(),
                    type.getImplementsClause(),
                    type.getPermitsClause()));
            text.append('{');
            type.getMembers().forEach(member -> describe(member, text));
            text.append('}');
        } else if (tree instanceof MethodTree method) {
            // A private constructor is visible too, because it removes the default constructor.
            if (!isPrivate(method.getModifiers()) || method.getReturnType() == null) {
                text.append(Arrays.asList(
                        method.getModifiers(),
                        method.getTypeParameters(),
                        method.getReturnType(),
                        method.getName(),
                        method.getParameters(),
                        method.getThrows(),
                        method.getDefaultValue()));
            }
        } else if (tree instanceof VariableTree field) {
            // Private fields count, because they include the components of records and the operands of public
            // constants.
            text.append(Arrays.asList(field.getModifiers(), field.getType(), field.getName()));
            if (canBeConstant(field.getType())) {
                text.append(field.getInitializer());
            }
        }
    }

    private static boolean isPrivate(ModifiersTree modifiers) {
        return modifiers.getFlags().contains(Modifier.PRIVATE);
    }

    /** The compiler copies the values of constants into the classes that use them. */
    private static boolean canBeConstant(Tree type) {
        return type.getKind() == Tree.Kind.PRIMITIVE_TYPE || type.toString().endsWith("String");
    }

    private static List<String> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).toList();
    }

    private static String contents(Path directory) throws IOException {
        var text = new StringBuilder();
        for (Path file : filesBelow(directory)) {
            text.append(Files.readString(file));
        }
        return text.toString();
    }

    private static List<Path> filesBelow(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }

    private static String hash(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
    }
}
