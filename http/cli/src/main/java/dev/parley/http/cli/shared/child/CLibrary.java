package dev.parley.http.cli.shared.child;

import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.Array;
import java.nio.Buffer;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/**
 * Calls C functions that take up to six integers or pointers and return an {@code int}. On 64-bit Linux, such arguments are passed in
 * registers, so one method handle serves all of these functions.
 *
 * <p>{@code java.lang.foreign} is used by reflection because it is still a preview in Java 21, for which Parley is compiled.
 */
final class CLibrary {
    private static final int ARGUMENTS = 6;

    private final Object symbols;
    private final MethodHandle downcall;

    CLibrary() throws IOException {
        try {
            Object[] parameters = (Object[]) Array.newInstance(type("MemoryLayout"), ARGUMENTS);
            Arrays.fill(parameters, type("ValueLayout").getField("JAVA_LONG").get(null));
            Object signature = type("FunctionDescriptor")
                    .getMethod("of", type("MemoryLayout"), parameters.getClass())
                    .invoke(null, type("ValueLayout").getField("JAVA_INT").get(null), parameters);
            Object linker = type("Linker").getMethod("nativeLinker").invoke(null);
            Object noOptions = Array.newInstance(type("Linker$Option"), 0);
            symbols = type("Linker").getMethod("defaultLookup").invoke(linker);
            downcall = (MethodHandle) type("Linker")
                    .getMethod("downcallHandle", type("FunctionDescriptor"), noOptions.getClass())
                    .invoke(linker, signature, noOptions);
        } catch (ReflectiveOperationException unsupported) {
            throw new IOException("this JVM cannot call the C library", unsupported);
        }
    }

    int call(String name, long... arguments) {
        long[] all = Arrays.copyOf(arguments, ARGUMENTS);
        try {
            return (int) downcall.invoke(function(name), all[0], all[1], all[2], all[3], all[4], all[5]);
        } catch (Throwable failure) {
            throw new IllegalStateException(name + " cannot be called", failure);
        }
    }

    long addressOf(String function) {
        try {
            return (Long) type("MemorySegment").getMethod("address").invoke(function(function));
        } catch (ReflectiveOperationException unsupported) {
            throw new IllegalStateException(function + " cannot be found", unsupported);
        }
    }

    private Object function(String name) throws ReflectiveOperationException {
        var found = (Optional<?>)
                type("SymbolLookup").getMethod("find", String.class).invoke(symbols, name);
        return found.orElseThrow();
    }

    /** The address of a direct buffer's position. The caller must keep the buffer reachable for as long as the address is used. */
    static long address(ByteBuffer buffer) {
        try {
            Object segment =
                    type("MemorySegment").getMethod("ofBuffer", Buffer.class).invoke(null, buffer);
            return (Long) type("MemorySegment").getMethod("address").invoke(segment);
        } catch (ReflectiveOperationException unsupported) {
            throw new IllegalStateException("this JVM has no memory segments", unsupported);
        }
    }

    private static Class<?> type(String name) throws ClassNotFoundException {
        return Class.forName("java.lang.foreign." + name);
    }
}
