package dev.regente.sim.determinism;

import dev.regente.election.kernel.Kernel;
import dev.regente.sim.scenario.Sha256;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Scans the byte code of a {@linkplain Kernel kernel}, and of the classes that it uses, for sources of non-determinism:
 * clocks, random numbers, threads, identity hashes, I/O, state shared between nodes, and the iteration order of hash
 * collections. Classes of the JDK and of the kernel API are skipped. A finding is only a hint, because the scan does
 * not execute the code and cannot tell whether it really affects a run.
 */
public final class KernelLint {
    static final String STATIC_STATE = "is static and can change: all nodes of a run share it, and so do runs";

    private static final int API = Opcodes.ASM9;
    private static final String CONTRACT = "dev/regente/election/kernel/";

    private final ClassLoader loader;
    private final Deque<String> waiting = new ArrayDeque<>();
    // The order of this set does not matter, because it is never iterated.
    private final Set<String> seen = new HashSet<>();
    private final List<Finding> findings = new ArrayList<>();
    private final Map<String, HashCollectionUses> hashes = new TreeMap<>();
    private final Map<String, byte[]> code = new TreeMap<>();

    /**
     * A place in the code that may make a kernel non-deterministic.
     *
     * @param line the line in the source file, or 0 if it is unknown
     * @param what what the code does
     * @param instead what to do instead
     */
    public record Finding(String className, String method, int line, String what, String instead) {
        @Override
        public String toString() {
            String simple = className.substring(className.lastIndexOf('.') + 1);
            return simple + "." + method + (line > 0 ? ", line " + line : "") + ": " + what + "; " + instead;
        }
    }

    /**
     * Records, for one source file, where it first creates a hash collection and where it iterates over maps and sets.
     * The iterations are reported only if the file also creates a hash collection.
     */
    private static final class HashCollectionUses {
        private String creationSite;
        private final List<Finding> iterations = new ArrayList<>();
    }

    private KernelLint(ClassLoader loader) {
        this.loader = loader;
    }

    /**
     * Returns the findings in the kernel class and in all classes that it uses directly or indirectly. Classes of the
     * JDK and of the kernel API are not scanned.
     */
    public static List<Finding> scan(Class<?> kernel) {
        KernelLint lint = new KernelLint(kernel.getClassLoader());
        lint.scanReachableClasses(kernel);
        lint.hashes.values().forEach(each -> {
            if (each.creationSite != null) {
                for (Finding walk : each.iterations) {
                    lint.findings.add(new Finding(
                            walk.className(),
                            walk.method(),
                            walk.line(),
                            walk.what() + ", and " + each.creationSite,
                            walk.instead()));
                }
            }
        });
        return List.copyOf(lint.findings);
    }

    /**
     * Computes a digest of the byte code of the classes that {@link #scan} scans. The digest is the same on every
     * machine.
     */
    public static String computeDigest(Class<?> kernel) {
        KernelLint lint = new KernelLint(kernel.getClassLoader());
        try {
            lint.scanReachableClasses(kernel);
        } catch (IllegalArgumentException e) {
            // ASM cannot read class files of a newer Java version, so the digest covers the classes read so far.
        }
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        lint.code.values().forEach(all::writeBytes);
        return Sha256.of(all.toByteArray());
    }

    /** Returns whether {@link #computeDigest} covers all that the kernel does: it uses no file, property or reflection. */
    public static boolean isDigestComplete(Class<?> kernel) {
        try {
            return scan(kernel).isEmpty();
        } catch (IllegalArgumentException e) {
            // ASM cannot read class files of a newer Java version.
            return false;
        }
    }

    private void scanReachableClasses(Class<?> kernel) {
        enqueueClass(Type.getInternalName(kernel));
        while (!waiting.isEmpty()) {
            scanClass(waiting.remove());
        }
    }

    private void enqueueClass(String type) {
        boolean foreign = type.startsWith("[")
                || type.matches("(java|javax|jdk|sun|com/sun)/.*")
                || type.startsWith(CONTRACT)
                || isEngineClass(type);
        if (!foreign && seen.add(type)) {
            waiting.add(type);
        }
    }

    /**
     * Returns true if the class belongs to the simulator's engine, which is not scanned. Test kernels in the engine's
     * package are scanned like any other kernel.
     */
    private static boolean isEngineClass(String type) {
        return type.startsWith("dev/regente/sim/core/") && !type.contains("Test") && !type.contains("Toys");
    }

    private void scanClass(String type) {
        try (InputStream in = openClassFile(type)) {
            if (in != null) {
                byte[] bytes = in.readAllBytes();
                code.put(type, bytes);
                new ClassReader(bytes).accept(new ClassScanner(type), ClassReader.SKIP_FRAMES);
            }
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot read the class " + type.replace('/', '.'), e);
        }
    }

    private void addStaticState(String type, String field) {
        Finding finding = new Finding(
                type.replace('/', '.'), field, 0, STATIC_STATE, "make it a field of the kernel, saved by save()");
        if (!findings.contains(finding)) {
            findings.add(finding);
        }
    }

    private InputStream openClassFile(String type) {
        String file = type + ".class";
        return loader == null ? ClassLoader.getSystemResourceAsStream(file) : loader.getResourceAsStream(file);
    }

    private final class ClassScanner extends ClassVisitor {
        private final String type;
        private final HashCollectionUses file;
        private boolean isEnum;

        ClassScanner(String type) {
            super(API);
            this.type = type;
            int nested = type.indexOf('$');
            file = hashes.computeIfAbsent(
                    nested < 0 ? type : type.substring(0, nested), name -> new HashCollectionUses());
        }

        @Override
        public void visit(int version, int access, String name, String signature, String above, String[] interfaces) {
            isEnum = (access & Opcodes.ACC_ENUM) != 0;
            if (above != null) {
                KernelLint.this.enqueueClass(above);
            }
        }

        @Override
        public FieldVisitor visitField(int access, String name, String descriptor, String signature, Object value) {
            boolean isStatic = (access & Opcodes.ACC_STATIC) != 0;
            boolean isFinal = (access & Opcodes.ACC_FINAL) != 0;
            if (isStatic
                    && (!isFinal || ForbiddenApis.isMutableType(descriptor))
                    && (access & Opcodes.ACC_SYNTHETIC) == 0) {
                addStaticState(type, name);
            }
            return null;
        }

        private String className() {
            return type.replace('/', '.');
        }

        @Override
        public MethodVisitor visitMethod(
                int access, String name, String descriptor, String signature, String[] exceptions) {
            if ((access & Opcodes.ACC_SYNCHRONIZED) != 0) {
                addFinding(name, 0, "is synchronized", ForbiddenApis.THREADS);
            }
            // A static method may only fill a constant table while its class is initialized.
            boolean mayInitialize = (access & Opcodes.ACC_STATIC) != 0 && !name.matches("lambda\\$(?!static\\$).*");
            MethodScanner scanner = new MethodScanner(name);
            return mayInitialize ? scanner : new StaticContentChanges(scanner, KernelLint.this::addStaticState);
        }

        private void addFinding(String method, int line, String what, String instead) {
            findings.add(new Finding(className(), method, line, what, instead));
        }

        private final class MethodScanner extends MethodVisitor {
            private final String method;
            private int line;

            MethodScanner(String method) {
                super(API);
                this.method = method;
            }

            @Override
            public void visitLineNumber(int number, Label start) {
                line = number;
            }

            @Override
            public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
                checkMemberUse(owner, name, descriptor, opcode);
            }

            @Override
            public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
                if (opcode == Opcodes.GETSTATIC || opcode == Opcodes.PUTSTATIC) {
                    checkMemberUse(owner, name, descriptor, opcode);
                }
            }

            @Override
            public void visitTypeInsn(int opcode, String name) {
                KernelLint.this.enqueueClass(name);
            }

            @Override
            public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
                for (Object argument : arguments) {
                    if (argument instanceof Handle handle) {
                        checkMemberUse(handle.getOwner(), handle.getName(), handle.getDesc(), 0);
                    }
                }
            }

            @Override
            public void visitInsn(int opcode) {
                if (opcode == Opcodes.MONITORENTER) {
                    addFinding(method, line, "locks", ForbiddenApis.THREADS);
                }
            }

            private void checkMemberUse(String owner, String name, String descriptor, int opcode) {
                KernelLint.this.enqueueClass(owner);
                boolean isSuperCall = opcode == Opcodes.INVOKESPECIAL && owner.equals("java/lang/Object");
                boolean isEnumInitializer = isEnum && name.equals("<clinit>");
                if (!isSuperCall && !isEnumInitializer) {
                    Optional<String> instead = ForbiddenApis.findAdvice(owner, name);
                    instead.ifPresent(better -> addFinding(method, line, "uses " + formatMember(owner, name), better));
                }
                if (ForbiddenApis.createsHashCollection(owner, name, descriptor) && file.creationSite == null) {
                    file.creationSite = formatMember(owner, name) + " is used in line " + line;
                }
                if (ForbiddenApis.isIterationCall(owner, name)) {
                    file.iterations.add(new Finding(
                            className(),
                            method,
                            line,
                            "iterates with " + formatMember(owner, name),
                            ForbiddenApis.ORDER));
                }
            }

            private String formatMember(String owner, String name) {
                String simple = owner.substring(owner.lastIndexOf('/') + 1).replace('$', '.');
                return name.equals("<init>") ? "new " + simple : simple + "." + name;
            }
        }
    }
}
