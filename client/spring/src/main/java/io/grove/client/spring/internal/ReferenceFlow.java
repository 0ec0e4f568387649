package io.grove.client.spring.internal;

import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.StackInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.classfile.instruction.ThrowInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.LambdaMetafactory;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Follows one reference through the bytecode of one method, in a single pass, and reports the calls and fields that it
 * may reach. Sets of local variables, operands and arguments have one bit for each JVM slot, which is set if the slot
 * may hold the reference. Not thread-safe.
 */
final class ReferenceFlow {
    private static final ClassDesc LAMBDA_FACTORY = ClassFiles.name(LambdaMetafactory.class);

    private final Effects effects;

    /** The frames with which earlier instructions jump to a label. */
    private final Map<Label, Frame> jumps = new HashMap<>();

    private Frame frame;

    /** Whether the previous instruction can continue with the next one. */
    private boolean fallsThrough = true;

    private boolean isReturned;

    /** How a call selects its method. */
    enum Dispatch {
        STATIC,
        /** On an object, but regardless of its class, as for a constructor or {@code super}. */
        DIRECT,
        VIRTUAL
    }

    /** What happens outside the method. */
    interface Effects {
        /** Returns whether the result may be the reference. The arguments begin with the receiver, if there is one. */
        boolean call(MethodName method, Dispatch dispatch, BitSet arguments);

        /** The reference may be stored in this field. */
        void store(ClassDesc type, String field);

        /** Whether this field may hold the reference. */
        boolean load(ClassDesc type, String field);
    }

    ReferenceFlow(BitSet arguments, Effects effects) {
        this.frame = new Frame(arguments);
        this.effects = effects;
    }

    static int slots(ClassDesc type) {
        return TypeKind.from(type).slotSize();
    }

    /** Runs the analysis, and returns whether the method may return the reference. */
    boolean returnsReference(CodeModel code) {
        for (CodeElement element : code) {
            if (element instanceof LabelTarget target) {
                arrive(target.label());
            } else if (element instanceof Instruction instruction) {
                fallsThrough = true;
                execute(instruction);
            }
        }
        return isReturned;
    }

    /** At an exception handler no jump is known, and the local variables of the preceding code are kept. */
    private void arrive(Label label) {
        Frame jumped = jumps.get(label);
        if (jumped != null) {
            frame = fallsThrough ? jumped.merge(frame) : jumped;
            fallsThrough = true;
        }
    }

    private void execute(Instruction instruction) {
        switch (instruction) {
            case LoadInstruction load -> frame.load(load.slot(), load.typeKind().slotSize());
            case StoreInstruction store ->
                frame.store(store.slot(), store.typeKind().slotSize());
            case StackInstruction stack -> frame.rearrange(stack.opcode());
            case FieldInstruction field -> access(field);
            case InvokeInstruction call -> invoke(call);
            case InvokeDynamicInstruction site -> link(site);
            case BranchInstruction branch -> {
                int operands = Operands.of(branch).popped();
                frame.pop(operands);
                jump(branch.target());
                fallsThrough = operands > 0;
            }
            case TableSwitchInstruction choice -> choose(choice.cases(), choice.defaultTarget());
            case LookupSwitchInstruction choice -> choose(choice.cases(), choice.defaultTarget());
            case ReturnInstruction exit -> {
                isReturned |= frame.pop(exit.typeKind().slotSize()).get(0);
                fallsThrough = false;
            }
            case ThrowInstruction _ -> {
                frame.pop(1);
                fallsThrough = false;
            }
            default -> {
                Operands operands = Operands.of(instruction);
                frame.pop(operands.popped());
                frame.push(operands.pushed(), false);
            }
        }
    }

    private void jump(Label label) {
        jumps.merge(label, frame.copy(), Frame::merge);
    }

    private void choose(List<SwitchCase> cases, Label otherwise) {
        frame.pop(1);
        cases.forEach(one -> jump(one.target()));
        jump(otherwise);
        fallsThrough = false;
    }

    private void access(FieldInstruction field) {
        Opcode opcode = field.opcode();
        ClassDesc owner = field.owner().asSymbol();
        String name = field.name().stringValue();
        int size = slots(field.typeSymbol());
        boolean isRead = opcode == Opcode.GETFIELD || opcode == Opcode.GETSTATIC;
        if (!isRead && frame.pop(size).get(0)) {
            effects.store(owner, name);
        }
        if (opcode == Opcode.GETFIELD || opcode == Opcode.PUTFIELD) {
            frame.pop(1);
        }
        if (isRead) {
            frame.push(size, effects.load(owner, name));
        }
    }

    private void invoke(InvokeInstruction call) {
        Dispatch dispatch = switch (call.opcode()) {
            case INVOKESTATIC -> Dispatch.STATIC;
            case INVOKESPECIAL -> Dispatch.DIRECT;
            default -> Dispatch.VIRTUAL;
        };
        MethodTypeDesc type = call.typeSymbol();
        BitSet arguments = frame.pop(parameterSlots(type) + (dispatch == Dispatch.STATIC ? 0 : 1));
        MethodName method = new MethodName(call.owner().asSymbol(), call.name().stringValue(), type);
        frame.push(slots(type.returnType()), effects.call(method, dispatch, arguments));
    }

    /** A lambda or method reference counts as a call whose first arguments are the captured values. */
    private void link(InvokeDynamicInstruction site) {
        BitSet captured = frame.pop(parameterSlots(site.typeSymbol()));
        frame.push(slots(site.typeSymbol().returnType()), false);
        if (site.bootstrapMethod().owner().equals(LAMBDA_FACTORY)
                && site.bootstrapArgs().get(1) instanceof DirectMethodHandleDesc body
                && body.kind() != DirectMethodHandleDesc.Kind.CONSTRUCTOR) {
            Dispatch dispatch = switch (body.kind()) {
                case STATIC, INTERFACE_STATIC -> Dispatch.STATIC;
                case SPECIAL, INTERFACE_SPECIAL -> Dispatch.DIRECT;
                default -> Dispatch.VIRTUAL;
            };
            MethodTypeDesc type = MethodTypeDesc.ofDescriptor(body.lookupDescriptor());
            effects.call(new MethodName(body.owner(), body.methodName(), type), dispatch, captured);
        }
    }

    private static int parameterSlots(MethodTypeDesc type) {
        return type.parameterList().stream().mapToInt(ReferenceFlow::slots).sum();
    }
}
