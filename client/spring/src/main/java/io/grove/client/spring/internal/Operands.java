package io.grove.client.spring.internal;

import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ArrayLoadInstruction;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ConvertInstruction;
import java.lang.classfile.instruction.NewMultiArrayInstruction;
import java.lang.classfile.instruction.OperatorInstruction;

/** How many stack slots a JVM instruction pops and pushes, for those that {@link ReferenceFlow} need not interpret. */
record Operands(int popped, int pushed) {
    static Operands of(Instruction instruction) {
        return switch (instruction) {
            case ConstantInstruction constant ->
                new Operands(0, constant.typeKind().slotSize());
            case ArrayLoadInstruction load -> new Operands(2, load.typeKind().slotSize());
            case ArrayStoreInstruction store ->
                new Operands(2 + store.typeKind().slotSize(), 0);
            case ConvertInstruction cast ->
                new Operands(cast.fromType().slotSize(), cast.toType().slotSize());
            case NewMultiArrayInstruction array -> new Operands(array.dimensions(), 1);
            case OperatorInstruction operator ->
                ofOperator(operator.opcode(), operator.typeKind().slotSize());
            case BranchInstruction branch -> new Operands(conditionSlots(branch.opcode()), 0);
            default -> ofOther(instruction.opcode());
        };
    }

    private static Operands ofOperator(Opcode opcode, int size) {
        return switch (opcode) {
            case ARRAYLENGTH -> new Operands(1, 1);
            case INEG, LNEG, FNEG, DNEG -> new Operands(size, size);
            case LSHL, LSHR, LUSHR -> new Operands(3, 2);
            case FCMPL, FCMPG -> new Operands(2, 1);
            case LCMP, DCMPL, DCMPG -> new Operands(4, 1);
            default -> new Operands(2 * size, size);
        };
    }

    private static int conditionSlots(Opcode opcode) {
        return switch (opcode) {
            case GOTO, GOTO_W -> 0;
            case IFEQ, IFNE, IFLT, IFGE, IFGT, IFLE, IFNULL, IFNONNULL -> 1;
            default -> 2;
        };
    }

    private static Operands ofOther(Opcode opcode) {
        return switch (opcode) {
            case NEW -> new Operands(0, 1);
            case NEWARRAY, ANEWARRAY, INSTANCEOF -> new Operands(1, 1);
            case MONITORENTER, MONITOREXIT -> new Operands(1, 0);
            // A cast leaves its operand on the stack.
            default -> new Operands(0, 0);
        };
    }
}
