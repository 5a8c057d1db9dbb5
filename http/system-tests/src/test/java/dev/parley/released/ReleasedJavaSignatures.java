package dev.parley.released;

import java.lang.reflect.Executable;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists what other programs can compile against. Each line names a type and, after a colon, one fact about it. */
final class ReleasedJavaSignatures {
    private static final Pattern PARLEY_TYPE = Pattern.compile("dev\\.parley\\.[\\w.$]+");

    private ReleasedJavaSignatures() {}

    /** Describes the public ones of these types, and every type of Parley that their signatures lead to. */
    static SortedSet<String> of(Collection<String> types, ClassLoader loader) throws ClassNotFoundException {
        SortedSet<String> lines = new TreeSet<>();
        Set<String> visited = new TreeSet<>();
        Deque<String> pending = new ArrayDeque<>(types);
        while (!pending.isEmpty()) {
            Class<?> type = Class.forName(pending.pop(), false, loader);
            if (Modifier.isPublic(type.getModifiers()) && visited.add(type.getName())) {
                facts(type).forEach(fact -> {
                    lines.add(type.getName() + ": " + fact);
                    PARLEY_TYPE.matcher(fact).results().map(MatchResult::group).forEach(pending::add);
                });
                Stream.of(type.getClasses())
                        .map(Class::getName)
                        .filter(PARLEY_TYPE.asMatchPredicate())
                        .forEach(pending::add);
            }
        }
        return lines;
    }

    private static Stream<String> facts(Class<?> type) {
        String kind = type.isInterface() ? "interface" : type.isEnum() ? "enum" : type.isRecord() ? "record" : "class";
        Stream<String> supertypes = Stream.concat(
                        Stream.ofNullable(type.getGenericSuperclass()), Stream.of(type.getGenericInterfaces()))
                .map(supertype -> "is a " + supertype.getTypeName())
                .filter(fact -> !fact.matches("is a java\\.lang\\.(Object|Record|Enum<.*)"));
        Stream<String> constructors =
                Stream.of(type.getConstructors()).map(constructor -> "new" + parameters(constructor));
        Stream<String> fields = Stream.of(type.getFields())
                .map(field -> scope(field) + field.getGenericType().getTypeName() + " " + field.getName());
        Stream<String> methods = Stream.of(type.getMethods())
                .filter(ReleasedJavaSignatures::isOwn)
                .map(method -> scope(method) + method.getGenericReturnType().getTypeName() + " " + method.getName()
                        + parameters(method));
        return Stream.of(Stream.of(kind), supertypes, constructors, fields, methods)
                .flatMap(facts -> facts);
    }

    /** Leaves out what every object or enum has. */
    private static boolean isOwn(Method method) {
        return method.getDeclaringClass().getName().startsWith("dev.parley.")
                && !method.isSynthetic()
                && !Set.of("equals", "hashCode", "toString").contains(method.getName());
    }

    private static String scope(Member member) {
        return Modifier.isStatic(member.getModifiers()) ? "static " : "";
    }

    private static String parameters(Executable executable) {
        String thrown = names(executable.getGenericExceptionTypes());
        return "(" + names(executable.getGenericParameterTypes()) + (executable.isVarArgs() ? " varargs)" : ")")
                + (thrown.isEmpty() ? "" : " throws " + thrown);
    }

    private static String names(Type[] types) {
        return Stream.of(types).map(Type::getTypeName).collect(Collectors.joining(", "));
    }
}
