package dev.regente.sim.determinism;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Finds statements that change the collection or array in a static field, such as {@code SEEN.add(id)} or {@code
 * COUNTS[i]++}. The field's type does not tell these from a constant table. The visitor follows the operand stack through
 * simple expressions, and forgets it at any other instruction, so it may miss a change but never invents one.
 */
final class StaticContentChanges extends MethodVisitor {
    private static final String CHANGING_METHODS =
            "(add|put|remove|poll|offer|compute|replace)([A-Z].*)?|retainAll|clear|merge|push|pop|set|sort";

    private record Field(String owner, String name) {}

    /** The known top of the operand stack. A slot that holds no static field's value is null. */
    private final List<Field> stack = new ArrayList<>();

    private final BiConsumer<String, String> report;

    /** Creates a visitor that gives {@code report} the internal name of each changed field's class, and the field's name. */
    StaticContentChanges(MethodVisitor next, BiConsumer<String, String> report) {
        super(Opcodes.ASM9, next);
        this.report = report;
    }

    /** Replaces slots with unknown values, and returns the deepest of those that it removes. */
    private Field replace(int popped, int pushed) {
        Field deepest = null;
        for (int i = 0; i < popped; i++) {
            deepest = stack.isEmpty() ? null : stack.remove(stack.size() - 1);
        }
        for (int i = 0; i < pushed; i++) {
            stack.add(null);
        }
        return deepest;
    }

    private void reportChange(Field field) {
        if (field != null) {
            report.accept(field.owner(), field.name());
        }
    }

    private void duplicate(int slots) {
        for (int i = 0; i < slots; i++) {
            stack.add(stack.size() < slots ? null : stack.get(stack.size() - slots));
        }
    }

    /** Returns the deepest slot that the call consumes, which is the receiver if it has one. */
    private Field call(String descriptor, boolean hasReceiver) {
        int sizes = Type.getArgumentsAndReturnSizes(descriptor);
        return replace((sizes >> 2) - (hasReceiver ? 0 : 1), sizes & 3);
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
        int size = Type.getType(descriptor).getSize();
        if (opcode == Opcodes.GETSTATIC && size == 1) {
            stack.add(new Field(owner, name));
        } else if (opcode == Opcodes.GETSTATIC || opcode == Opcodes.GETFIELD) {
            replace(opcode == Opcodes.GETFIELD ? 1 : 0, size);
        } else {
            stack.clear();
        }
        super.visitFieldInsn(opcode, owner, name, descriptor);
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        Field receiver = call(descriptor, opcode != Opcodes.INVOKESTATIC);
        if (opcode == Opcodes.INVOKEINTERFACE && owner.startsWith("java/util/") && name.matches(CHANGING_METHODS)) {
            reportChange(receiver);
        }
        super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
    }

    @Override
    public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
        call(descriptor, false);
        super.visitInvokeDynamicInsn(name, descriptor, bootstrap, arguments);
    }

    @Override
    public void visitInsn(int opcode) {
        if (opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE) {
            reportChange(replace(opcode == Opcodes.LASTORE || opcode == Opcodes.DASTORE ? 4 : 3, 0));
        } else if (opcode >= Opcodes.IALOAD && opcode <= Opcodes.SALOAD) {
            replace(2, opcode == Opcodes.LALOAD || opcode == Opcodes.DALOAD ? 2 : 1);
        } else if (opcode >= Opcodes.ACONST_NULL && opcode <= Opcodes.LCONST_1) {
            replace(0, opcode >= Opcodes.LCONST_0 ? 2 : 1);
        } else {
            switch (opcode) {
                case Opcodes.DUP -> duplicate(1);
                case Opcodes.DUP2 -> duplicate(2);
                case Opcodes.IADD, Opcodes.ISUB, Opcodes.L2I -> replace(2, 1);
                case Opcodes.LADD, Opcodes.LSUB -> replace(4, 2);
                case Opcodes.I2L -> replace(1, 2);
                default -> stack.clear();
            }
        }
        super.visitInsn(opcode);
    }

    @Override
    public void visitVarInsn(int opcode, int index) {
        if (opcode <= Opcodes.ALOAD) {
            replace(0, opcode == Opcodes.LLOAD || opcode == Opcodes.DLOAD ? 2 : 1);
        } else {
            stack.clear();
        }
    }

    @Override
    public void visitIntInsn(int opcode, int operand) {
        replace(opcode == Opcodes.NEWARRAY ? 1 : 0, 1);
    }

    @Override
    public void visitLdcInsn(Object value) {
        replace(0, value instanceof Long || value instanceof Double ? 2 : 1);
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
        replace(opcode == Opcodes.NEW ? 0 : 1, 1);
        super.visitTypeInsn(opcode, type);
    }

    @Override
    public void visitJumpInsn(int opcode, Label label) {
        stack.clear();
    }

    @Override
    public void visitTableSwitchInsn(int min, int max, Label otherwise, Label... labels) {
        stack.clear();
    }

    @Override
    public void visitLookupSwitchInsn(Label otherwise, int[] keys, Label[] labels) {
        stack.clear();
    }

    @Override
    public void visitMultiANewArrayInsn(String descriptor, int dimensions) {
        replace(dimensions, 1);
    }
}
