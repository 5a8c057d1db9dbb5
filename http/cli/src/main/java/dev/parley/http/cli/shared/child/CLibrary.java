package dev.parley.http.cli.shared.child;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.Arrays;

/**
 * Calls C functions that take up to six integers or pointers and return an {@code int}. On 64-bit Linux, such arguments are passed in
 * registers, so one method handle serves all of these functions.
 */
final class CLibrary {
    private static final FunctionDescriptor SIGNATURE =
            FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG);

    @SuppressWarnings("restricted") // The launcher and the jar's manifest enable native access.
    private static final MethodHandle DOWNCALL = Linker.nativeLinker().downcallHandle(SIGNATURE);

    private CLibrary() {}

    static int call(String name, long... arguments) {
        long[] all = Arrays.copyOf(arguments, SIGNATURE.argumentLayouts().size());
        try {
            return (int) DOWNCALL.invokeExact(function(name), all[0], all[1], all[2], all[3], all[4], all[5]);
        } catch (Throwable failure) {
            throw new IllegalStateException(name + " cannot be called", failure);
        }
    }

    static MemorySegment function(String name) {
        return Linker.nativeLinker().defaultLookup().findOrThrow(name);
    }
}
