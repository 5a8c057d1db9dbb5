package dev.parley.released;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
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
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;
import org.jspecify.annotations.NullMarked;

/**
 * Lists the public declarations of the Spring Boot starter and the test library, and the starter's properties. It parses their sources,
 * because reflection would put Spring and Testcontainers on the class path of every node that this module's tests start.
 */
@NullMarked
final class JavaDeclarations {
    private final SortedSet<String> lines = new TreeSet<>();

    private JavaDeclarations() {}

    /** @param root of a clone */
    static SortedSet<String> in(Path root) throws IOException {
        Path starter = root.resolve("http/spring-boot-starter/src/main");
        var found = new JavaDeclarations();
        found.addPackage(starter.resolve("java/dev/parley/spring"));
        found.addProperties(starter.resolve("resources/META-INF/spring-configuration-metadata.json"));
        found.addPackage(root.resolve("consistency-tests/src/main/java/dev/parley/consistency/junit"));
        return found.lines;
    }

    private void addProperties(Path metadata) throws IOException {
        for (JsonNode property :
                ReleasedDataClient.JSON.readTree(metadata.toFile()).path("properties")) {
            add(property.path("name").asText(), property.path("type").asText());
        }
    }

    private void addPackage(Path directory) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (var manager = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8);
                Stream<Path> files = Files.list(directory)) {
            var sources = manager.getJavaFileObjectsFromPaths(
                    files.filter(file -> file.toString().endsWith(".java")).toList());
            var task = (JavacTask) compiler.getTask(null, manager, null, List.of("-proc:none"), null, sources);
            for (CompilationUnitTree unit : task.parse()) {
                addMembers(unit.getPackageName().toString(), unit.getTypeDecls(), false);
            }
        }
    }

    private void addMembers(String owner, List<? extends Tree> members, boolean inInterface) {
        for (Tree member : members) {
            if (member instanceof ClassTree type && isPublic(type.getModifiers(), inInterface)) {
                addType(owner + "." + type.getSimpleName(), type);
            } else if (member instanceof MethodTree method && isPublic(method.getModifiers(), inInterface)) {
                String head = method.getReturnType() == null ? "new" : method.getReturnType() + " " + method.getName();
                String thrown = method.getThrows().isEmpty() ? "" : " throws " + method.getThrows();
                add(owner, scope(method.getModifiers()) + head + types(method.getParameters()) + thrown);
            } else if (member instanceof VariableTree field && isPublic(field.getModifiers(), inInterface)) {
                add(owner, scope(field.getModifiers()) + field.getType() + " " + field.getName());
            }
        }
    }

    private void addType(String name, ClassTree type) {
        Tree.Kind kind = type.getKind();
        add(name, kind.name().toLowerCase(Locale.ROOT));
        Stream.concat(Stream.ofNullable(type.getExtendsClause()), type.getImplementsClause().stream())
                .forEach(supertype -> add(name, "is a " + supertype));
        addMembers(name, type.getMembers(), kind == Tree.Kind.INTERFACE || kind == Tree.Kind.ANNOTATION_TYPE);
        if (kind == Tree.Kind.RECORD) {
            addComponents(name, type);
        }
    }

    /** The parser represents the components of a record as its instance fields. */
    private void addComponents(String name, ClassTree type) {
        List<VariableTree> components = new ArrayList<>();
        for (Tree member : type.getMembers()) {
            if (member instanceof VariableTree field
                    && !field.getModifiers().getFlags().contains(Modifier.STATIC)) {
                components.add(field);
                add(name, field.getType() + " " + field.getName() + "()");
            }
        }
        add(name, "new" + types(components));
    }

    /** Omits annotations, which callers do not depend on. */
    private void add(String owner, String fact) {
        lines.add(owner + ": " + fact.replaceAll("@\\w+\\s+", ""));
    }

    private static boolean isPublic(ModifiersTree modifiers, boolean inInterface) {
        return inInterface
                ? !modifiers.getFlags().contains(Modifier.PRIVATE)
                : modifiers.getFlags().contains(Modifier.PUBLIC);
    }

    private static String scope(ModifiersTree modifiers) {
        return modifiers.getFlags().contains(Modifier.STATIC) ? "static " : "";
    }

    private static String types(List<? extends VariableTree> parameters) {
        return parameters.stream()
                .map(parameter -> parameter.getType() + (parameter.toString().contains("...") ? " varargs" : ""))
                .collect(Collectors.joining(", ", "(", ")"));
    }
}
