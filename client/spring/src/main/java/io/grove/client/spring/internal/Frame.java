package io.grove.client.spring.internal;

import java.lang.classfile.Opcode;
import java.util.BitSet;

/** Which local variables and operands of a method may hold the reference that {@link ReferenceFlow} follows. */
final class Frame {
    private final BitSet locals = new BitSet();
    private final BitSet stack = new BitSet();
    private int depth;

    Frame(BitSet arguments) {
        locals.or(arguments);
    }

    Frame copy() {
        return new Frame(locals).merge(this);
    }

    /** Adds what the other frame may hold, takes its stack depth, and returns this frame. */
    Frame merge(Frame other) {
        locals.or(other.locals);
        stack.or(other.stack);
        depth = other.depth;
        return this;
    }

    void push(int slots, boolean isReference) {
        stack.set(depth, depth + slots, isReference);
        depth += slots;
    }

    /** Returns the removed slots, the lowest first. A handler pops its exception, which nothing has pushed. */
    BitSet pop(int slots) {
        int rest = Math.max(0, depth - slots);
        BitSet popped = stack.get(rest, depth);
        stack.clear(rest, depth);
        depth = rest;
        return popped;
    }

    void load(int local, int slots) {
        push(slots, locals.get(local));
    }

    void store(int local, int slots) {
        locals.set(local, local + slots, pop(slots).get(0));
    }

    /** Executes an instruction that drops, copies or swaps operands. */
    void rearrange(Opcode opcode) {
        switch (opcode) {
            case POP -> replace(1);
            case POP2 -> replace(2);
            case DUP -> replace(1, 0, 0);
            case DUP_X1 -> replace(2, 1, 0, 1);
            case DUP_X2 -> replace(3, 2, 0, 1, 2);
            case DUP2 -> replace(2, 0, 1, 0, 1);
            case DUP2_X1 -> replace(3, 1, 2, 0, 1, 2);
            case DUP2_X2 -> replace(4, 2, 3, 0, 1, 2, 3);
            case SWAP -> replace(2, 1, 0);
            default -> throw new IllegalArgumentException(opcode + " is not a stack instruction");
        }
    }

    /** Pops slots, and pushes those with these indexes. */
    private void replace(int slots, int... indexes) {
        BitSet popped = pop(slots);
        for (int index : indexes) {
            push(1, popped.get(index));
        }
    }
}
