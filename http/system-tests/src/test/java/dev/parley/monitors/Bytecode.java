package dev.parley.monitors;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;

/** The calls and lambdas in a set of classes, and which of them lie inside a monitor. Class names are in the JVM's internal form. */
final class Bytecode {
    private static final Pattern LOCKS_AROUND_LAMBDA = Pattern.compile(
            "java/util/concurrent/\\w+Map\\.(compute.*|merge)|com/google/common/base/Suppliers\\.memoize.*");
    private static final Pattern MAP_UPDATE =
            Pattern.compile("java/util/Map\\.(compute.*|merge)|" + LOCKS_AROUND_LAMBDA);

    record Method(String owner, String name, String descriptor) {
        boolean takes(String type) {
            return descriptor.substring(0, descriptor.indexOf(')')).contains("L" + type + ";");
        }

        String qualifiedName() {
            return owner + "." + name;
        }

        /** A lambda has the name of the method that contains it. */
        @Override
        public String toString() {
            return owner.substring(owner.lastIndexOf('/') + 1) + "." + name.replaceAll("^lambda\\$|\\$\\d+$", "");
        }
    }

    record Call(Method target, boolean isVirtual, boolean inMonitor) {}

    /**
     * A lambda or a method reference.
     *
     * @param receiver the method to which it is passed, or the method that creates it if it is stored or returned
     */
    record Lambda(String type, String name, Call body, Method receiver) {}

    record Code(List<Call> calls, List<Lambda> lambdas) {}

    final Map<Method, Code> methods = new HashMap<>();

    /** The superclass comes first. */
    final Map<String, List<String>> supertypes = new HashMap<>();

    void add(byte[] classFile) {
        var type = new ClassNode();
        new ClassReader(classFile).accept(type, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        supertypes.put(
                type.name,
                Stream.concat(Stream.ofNullable(type.superName), type.interfaces.stream())
                        .toList());
        Set<String> concurrentMaps = concurrentMaps(type);
        for (MethodNode node : type.methods) {
            if (node.instructions.size() > 0) {
                var method = new Method(type.name, node.name, node.desc);
                methods.put(method, read(method, node, concurrentMaps));
            }
        }
    }

    /** Returns the fields that are assigned a concurrent or synchronized map, whatever their declared type. */
    private static Set<String> concurrentMaps(ClassNode type) {
        Set<String> fields = new HashSet<>();
        for (MethodNode method : type.methods) {
            for (AbstractInsnNode instruction : method.instructions) {
                if (instruction instanceof FieldInsnNode field
                        && field.getPrevious() instanceof MethodInsnNode call
                        && (call.owner.endsWith("/ConcurrentHashMap") || call.name.equals("synchronizedMap"))) {
                    fields.add(field.name);
                }
            }
        }
        return fields;
    }

    private static Code read(Method method, MethodNode node, Set<String> concurrentMaps) {
        var code = new Code(new ArrayList<>(), new ArrayList<>());
        Set<AbstractInsnNode> locked = insideMonitors(node);
        boolean usesConcurrentMap = false;
        for (AbstractInsnNode instruction : node.instructions) {
            if (instruction instanceof FieldInsnNode field) {
                usesConcurrentMap |= concurrentMaps.contains(field.name);
            } else if (instruction instanceof MethodInsnNode call) {
                boolean isVirtual =
                        call.getOpcode() == Opcodes.INVOKEVIRTUAL || call.getOpcode() == Opcodes.INVOKEINTERFACE;
                code.calls().add(new Call(target(call), isVirtual, locked.contains(call)));
            } else if (instruction instanceof InvokeDynamicInsnNode lambda
                    && lambda.bsm.getOwner().endsWith("/LambdaMetafactory")) {
                var body = (Handle) lambda.bsmArgs[1];
                String type = Type.getReturnType(lambda.desc).getInternalName();
                Method receiver = receiver(lambda, type, method);
                Pattern locking = usesConcurrentMap ? MAP_UPDATE : LOCKS_AROUND_LAMBDA;
                var call = new Call(
                        new Method(body.getOwner(), body.getName(), body.getDesc()),
                        body.getTag() == Opcodes.H_INVOKEVIRTUAL || body.getTag() == Opcodes.H_INVOKEINTERFACE,
                        locking.matcher(receiver.qualifiedName()).matches() || locked.contains(lambda));
                code.lambdas().add(new Lambda(type, lambda.name, call, receiver));
            }
        }
        return code;
    }

    private static Method target(MethodInsnNode call) {
        return new Method(call.owner, call.name, call.desc);
    }

    private static Method receiver(AbstractInsnNode lambda, String type, Method creator) {
        for (AbstractInsnNode next = lambda.getNext(); next != null; next = next.getNext()) {
            if (next instanceof MethodInsnNode call && target(call).takes(type)) {
                return target(call);
            }
        }
        return creator;
    }

    /** The compiler covers a synchronized block with a handler that leaves the monitor, and begins that handler's first range at the entry. */
    private static Set<AbstractInsnNode> insideMonitors(MethodNode method) {
        Set<AbstractInsnNode> inside = new HashSet<>();
        if ((method.access & Opcodes.ACC_SYNCHRONIZED) != 0) {
            method.instructions.forEach(inside::add);
        }
        Set<AbstractInsnNode> handlers = new HashSet<>();
        for (TryCatchBlockNode range : method.tryCatchBlocks) {
            AbstractInsnNode before = range.start.getPrevious();
            if (before != null && before.getOpcode() == Opcodes.MONITORENTER) {
                handlers.add(range.handler);
            }
            if (handlers.contains(range.handler)) {
                for (AbstractInsnNode next = range.start; next != range.end; next = next.getNext()) {
                    inside.add(next);
                }
            }
        }
        return inside;
    }
}
