package dev.parley.monitors;

import dev.parley.monitors.Bytecode.Call;
import dev.parley.monitors.Bytecode.Code;
import dev.parley.monitors.Bytecode.Lambda;
import dev.parley.monitors.Bytecode.Method;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the monitors from which the call graph reaches a blocking call of the JDK or a library.
 *
 * <p>A virtual call may reach every implementation in the analysed classes. A lambda is assumed to run where it is created, unless it is
 * passed to a thread, an executor or a constructor. A call of a callback, such as {@code Runnable.run}, reaches the lambdas of that type
 * that are passed to the calling class. The analysis therefore misses a callback that another class merely passes on.
 */
final class MonitorAnalysis {
    /**
     * Even a lock that is only held for a moment counts. Its next owner may be a virtual thread that needs a carrier, while all carriers
     * wait for the monitor.
     */
    private static final Pattern BLOCKS = Pattern.compile(String.join(
            "|",
            "java/lang/Object\\.wait",
            "java/lang/Thread\\.(sleep|join)",
            "java/lang/(Process|ProcessBuilder)\\.(waitFor|start)",
            // The logger of an application takes a lock and writes. A node logs to a queue.
            "java/lang/System\\$Logger\\.log|org/apache/commons/logging/Log\\.(trace|debug|info|warn|error)",
            "java/util/concurrent/.*\\.(await.*|acquire.*|park.*|join|sleep|timed.*|invoke.*|(read|write)?[lL]ock(Interruptibly)?)",
            "java/util/concurrent/\\w*Future\\w*\\.get",
            "java/util/concurrent/\\w*(Blocking|Synchronous|Transfer|Delay)\\w+\\.[a-z].*",
            "java/util/concurrent/\\w*Executor(Service)?\\.(execute|submit|schedule.*|shutdown.*|close)",
            "java/io/(Buffered|File|Print|RandomAccess)?(InputStream|OutputStream|Stream|Reader|Writer|File)"
                    + "\\.(read|write|print|flush|transferTo).*",
            "java/net/\\w*(Socket|URLConnection)\\.(connect|accept|getInputStream|getResponseCode)",
            "java/net/InetAddress\\.get(By|AllBy|Local|Canonical|HostName).*",
            "java/net/http/HttpClient\\.(send|close|awaitTermination)",
            "java/nio/channels/\\w+\\.(open|read|write|force|connect|accept|select|lock|transfer.*)",
            "java/nio/file/Files\\..*",
            "com/google/common/.*(Cache\\.(get|put|invalidate.*|cleanUp)|Uninterruptibles\\..*)",
            "org/apache/zookeeper/ZooKeeper\\.(close|create|delete|exists|getChildren|getData|multi|setData|sync)",
            "org/apache/curator/.*\\.(forPath|forOperations|acquire|release|await|blockUntil.*|start|close)",
            "org/eclipse/jetty/.*\\.(block|start|stop|join)"));

    private static final Pattern RUNS_LATER = Pattern.compile(
            ".*\\.<init>|java/lang/Thread.*|java/util/concurrent/\\w*Executor.*|java/util/concurrent/CompletableFuture\\..*Async");

    private final Bytecode code;
    private final Map<String, String> impossible;
    private final Map<String, List<String>> subtypes = new HashMap<>();
    private final Map<String, List<Lambda>> lambdasByType = new HashMap<>();

    /** @param impossible for a class with monitors, a method that those monitors reach only in the call graph */
    MonitorAnalysis(Bytecode code, Map<String, String> impossible) {
        this.impossible = impossible;
        this.code = code;
        code.supertypes.forEach((type, parents) -> parents.forEach(parent ->
                subtypes.computeIfAbsent(parent, absent -> new ArrayList<>()).add(type)));
        code.methods.values().stream()
                .flatMap(method -> method.lambdas().stream())
                .forEach(lambda -> lambdasByType
                        .computeIfAbsent(lambda.type(), absent -> new ArrayList<>())
                        .add(lambda));
    }

    /** Returns a shortest path to a blocking call for each method whose monitor has one. */
    SortedMap<String, String> blockingMonitors() {
        SortedMap<String, String> paths = new TreeMap<>();
        code.methods.forEach(
                (method, body) -> search(method, body).ifPresent(path -> paths.put(method.toString(), path)));
        return paths;
    }

    private Optional<String> search(Method holder, Code body) {
        Map<Method, String> paths = new HashMap<>();
        Queue<Method> queue = new ArrayDeque<>();
        Set<Method> first = new LinkedHashSet<>();
        calls(body).filter(Call::inMonitor).forEach(call -> targets(call, holder, holder)
                .forEach(first::add));
        first.forEach(target -> paths.put(target, target.toString()));
        queue.addAll(first);
        while (!queue.isEmpty()) {
            Method method = queue.remove();
            String path = paths.get(method);
            if (BLOCKS.matcher(method.qualifiedName()).matches()) {
                return Optional.of(path);
            }
            Stream.ofNullable(code.methods.get(method))
                    .flatMap(MonitorAnalysis::calls)
                    .flatMap(call -> targets(call, method, holder))
                    .forEach(target -> {
                        if (paths.putIfAbsent(target, path + " > " + target) == null) {
                            queue.add(target);
                        }
                    });
        }
        return Optional.empty();
    }

    private static Stream<Call> calls(Code body) {
        return Stream.concat(
                body.calls().stream(),
                body.lambdas().stream()
                        .filter(lambda -> !RUNS_LATER
                                .matcher(lambda.receiver().qualifiedName())
                                .matches())
                        .map(Lambda::body));
    }

    private Stream<Method> targets(Call call, Method caller, Method holder) {
        Method target = call.target();
        boolean isOwnType = code.supertypes.containsKey(target.owner());
        // The lambdas that a helper gets from this monitor have been followed where they were created.
        boolean isHelper = caller.takes(target.owner()) && !outerClass(caller).equals(outerClass(holder));
        Stream<Call> lambdas = lambdasByType.getOrDefault(target.owner(), List.of()).stream()
                .filter(lambda -> !isHelper && lambda.name().equals(target.name()))
                .filter(lambda -> isOwnType || outerClass(lambda.receiver()).equals(outerClass(caller)))
                .map(Lambda::body);
        return Stream.concat(Stream.of(call), lambdas)
                .flatMap(this::implementations)
                .filter(method -> !impossible.containsKey(holder.owner())
                        || !method.toString().equals(impossible.get(holder.owner())));
    }

    private static String outerClass(Method method) {
        int nested = method.owner().indexOf('$');
        return nested < 0 ? method.owner() : method.owner().substring(0, nested);
    }

    private Stream<Method> implementations(Call call) {
        Method target = call.target();
        boolean dispatches = call.isVirtual() && code.supertypes.containsKey(target.owner());
        return (dispatches ? withSubtypes(target.owner()) : Stream.of(target.owner()))
                .flatMap(type -> inherited(new Method(type, target.name(), target.descriptor())));
    }

    private Stream<String> withSubtypes(String type) {
        return Stream.concat(
                Stream.of(type), subtypes.getOrDefault(type, List.of()).stream().flatMap(this::withSubtypes));
    }

    private Stream<Method> inherited(Method method) {
        List<String> parents = code.supertypes.get(method.owner());
        return parents == null || code.methods.containsKey(method)
                ? Stream.of(method)
                : parents.stream().flatMap(parent -> inherited(new Method(parent, method.name(), method.descriptor())));
    }
}
