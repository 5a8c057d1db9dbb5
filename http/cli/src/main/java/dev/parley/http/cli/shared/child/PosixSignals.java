package dev.parley.http.cli.shared.child;

import dev.parley.coordination.process.guard.ProcessGroup;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Handles signals to this JVM, until it is closed.
 *
 * <p>Java's only API for signals is {@code sun.misc.Signal}, which JEP 260 keeps available. It is called by reflection because the compiler
 * answers a direct use with a warning that cannot be suppressed.
 */
public final class PosixSignals implements AutoCloseable {
    /** The signals that {@code run} passes on. The JVM reserves QUIT for thread dumps. */
    public static final List<String> PASSED_ON = List.of("TERM", "INT", "HUP", "USR1", "USR2", "WINCH");

    /** A shell adds this to the number of the signal that has ended a process. */
    static final int SIGNALLED = 128;

    private static final String IGNORED_FIELD = "SigIgn:";

    private record Registration(Object signal, Object formerHandler) {}

    private final List<Registration> registrations = new ArrayList<>();

    /** @param receiver gets the name of each signal, without SIG, on a thread of the JVM */
    public PosixSignals(List<String> names, Consumer<String> receiver) {
        try {
            MethodHandle run =
                    MethodHandles.publicLookup().findVirtual(Runnable.class, "run", MethodType.methodType(void.class));
            for (String name : names) {
                Runnable receive = () -> receiver.accept(name);
                Object handler = MethodHandleProxies.asInterfaceInstance(
                        handlerType(), MethodHandles.dropArguments(run.bindTo(receive), 0, signalType()));
                Object signal = signal(name);
                registrations.add(new Registration(signal, handle().invoke(null, signal, handler)));
            }
        } catch (ReflectiveOperationException unsupported) {
            throw new IllegalStateException("this JVM cannot handle signals", unsupported);
        }
    }

    /** The number of a signal, or empty if this system has none of that name. */
    public static OptionalInt number(String name) {
        try {
            return OptionalInt.of((Integer) signalType().getMethod("getNumber").invoke(signal(name)));
        } catch (InvocationTargetException unknown) {
            return OptionalInt.empty();
        } catch (ReflectiveOperationException unsupported) {
            throw new IllegalStateException("this JVM cannot handle signals", unsupported);
        }
    }

    /** The exit code that a shell shows for a process that the signal has ended. */
    public static int exitCodeOf(String name) {
        return SIGNALLED + number(name).orElseThrow();
    }

    /**
     * Ends this JVM by the signal's default action. Unlike an exit with the same code, that tells systemd that a stop was orderly, and tells
     * a shell to abandon its script after Ctrl-C.
     *
     * @return the exit code to use if the JVM survives, as the first process of a container does
     */
    public static int dieOf(String name) {
        try {
            handle().invoke(
                            null,
                            signal(name),
                            handlerType().getField("SIG_DFL").get(null));
        } catch (ReflectiveOperationException unsupported) {
            throw new IllegalStateException("this JVM cannot handle signals", unsupported);
        }
        new ProcessGroup(ProcessHandle.current().pid(), "", Optional.empty()).signalLeader(name);
        return exitCodeOf(name);
    }

    /** Keeps SIGQUIT from printing the threads of this JVM, which Java's API does not allow. */
    static void muteQuit() {
        discard("QUIT");
    }

    /**
     * Lets future children receive a signal that this JVM was started to ignore, as {@code nohup} does with SIGHUP, and a script does with
     * SIGINT for its background jobs. A child would inherit that, and a shell cannot even trap such a signal. This JVM stays immune to it.
     */
    public static void makeDeliverable(String name) {
        if (isIgnored(name)) {
            discard(name);
        }
    }

    private static boolean isIgnored(String name) {
        try (Stream<String> status = Files.lines(Path.of("/proc/self/status"), StandardCharsets.ISO_8859_1)) {
            return status.filter(line -> line.startsWith(IGNORED_FIELD))
                    .map(line -> new BigInteger(
                            line.substring(IGNORED_FIELD.length()).strip(), 16))
                    .anyMatch(mask -> mask.testBit(number(name).orElseThrow() - 1));
        } catch (IOException notLinux) {
            return false;
        }
    }

    /** Makes a C function without any effect the handler. Unlike an ignored signal, a handled one has its default action in a child. */
    private static void discard(String name) {
        CLibrary.call(
                "signal",
                number(name).orElseThrow(),
                CLibrary.function("getpid").address());
    }

    @Override
    public void close() {
        try {
            for (Registration registration : registrations) {
                handle().invoke(null, registration.signal(), registration.formerHandler());
            }
        } catch (ReflectiveOperationException impossible) {
            throw new IllegalStateException("cannot restore the previous signal handlers", impossible);
        }
    }

    private static Object signal(String name) throws ReflectiveOperationException {
        return signalType().getConstructor(String.class).newInstance(name);
    }

    private static Method handle() throws ReflectiveOperationException {
        return signalType().getMethod("handle", signalType(), handlerType());
    }

    private static Class<?> signalType() throws ClassNotFoundException {
        return Class.forName("sun.misc.Signal");
    }

    private static Class<?> handlerType() throws ClassNotFoundException {
        return Class.forName("sun.misc.SignalHandler");
    }
}
