package io.grove.client.spring.internal;

import java.lang.classfile.MethodModel;
import java.lang.constant.ClassDesc;
import java.lang.reflect.AccessFlag;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Searches class files for a call of one method on a bean's {@code this}. It follows that reference through arguments,
 * results, lambdas and fields, which include an inner class's reference to its outer object. It does not follow it
 * through arrays, collections or reflection. Any other reference, such as an injected one, is a proxy. Not thread-safe.
 */
public final class SelfCallSearch {
    private final ClassFiles classes;
    private final ClassDesc bean;
    private final MethodName target;

    /** The fields in which the bean is stored. */
    private final Set<Field> fields = new HashSet<>();

    /** The visited methods, and whether they return the bean. */
    private final Map<Visit, Boolean> visits = new HashMap<>();

    private boolean isFound;

    private record Field(ClassDesc owner, String name) {}

    private record Visit(MethodName method, BitSet arguments) {}

    private SelfCallSearch(Class<?> bean, MethodName target) {
        this.classes = new ClassFiles(bean.getClassLoader());
        this.bean = ClassFiles.name(bean);
        this.target = target;
    }

    /**
     * Names the first of these methods and constructors of the bean that leads to a call of the target. Those that the
     * bean inherits from the JDK are left out, or {@code Consumer.andThen} would count for every {@code Consumer}.
     */
    public static Optional<String> caller(Class<?> bean, List<Executable> entries, Method target) {
        List<MethodName> names = entries.stream()
                .map(MethodName::of)
                .filter(entry -> !ClassFiles.isOfJdk(entry.owner()))
                .toList();
        return new SelfCallSearch(bean, MethodName.of(target)).callerFrom(names).map(MethodName::toString);
    }

    private Optional<MethodName> callerFrom(List<MethodName> entries) {
        int known;
        do {
            // A method may read a field before the search has seen that the bean is stored there.
            known = fields.size();
            visits.clear();
            for (MethodName entry : entries) {
                classes.implementation(entry).ifPresent(method -> visit(method, receiver()));
                if (isFound) {
                    return Optional.of(entry);
                }
            }
        } while (fields.size() > known);
        return Optional.empty();
    }

    /** Returns whether the method returns the bean. */
    private boolean visit(MethodModel method, BitSet arguments) {
        Visit visit = new Visit(MethodName.of(method), arguments);
        Boolean known = visits.putIfAbsent(visit, false);
        if (known != null) {
            return known;
        }
        Body body = new Body(visit.method().owner());
        boolean returnsBean = method.code()
                .map(code -> new ReferenceFlow(arguments, body).returnsReference(code))
                .orElse(false);
        visits.put(visit, returnsBean);
        return returnsBean;
    }

    /** Any method of an object that keeps the bean may be called later. */
    private void visitHolder(ClassDesc type) {
        List<MethodModel> methods = classes.methods(type)
                .filter(method -> !ClassFiles.isOfJdk(MethodName.of(method).owner()))
                .toList();
        methods.forEach(method -> visit(method, new BitSet()));
    }

    private boolean callOnBean(MethodName method, boolean isVirtual, BitSet arguments) {
        boolean isPrivate = classes.implementation(method)
                .filter(declared -> declared.flags().has(AccessFlag.PRIVATE))
                .isPresent();
        isFound |= !isPrivate && method.hasSignatureOf(target);
        return follow(isVirtual && !isPrivate ? method.in(bean) : method, arguments);
    }

    private boolean follow(MethodName method, BitSet arguments) {
        return classes.implementation(method)
                .map(code -> visit(code, arguments))
                .orElse(false);
    }

    /** Handles what the code of one method does with the bean. */
    private final class Body implements ReferenceFlow.Effects {
        private final ClassDesc owner;

        Body(ClassDesc owner) {
            this.owner = owner;
        }

        @Override
        public boolean call(MethodName method, ReferenceFlow.Dispatch dispatch, BitSet arguments) {
            boolean hasReceiver = dispatch != ReferenceFlow.Dispatch.STATIC;
            boolean createsInnerObject = method.isConstructor() && isNested(method.owner());
            if (!createsInnerObject) {
                handOver(method, hasReceiver, arguments);
            }
            if (hasReceiver && arguments.get(0)) {
                return callOnBean(method, dispatch == ReferenceFlow.Dispatch.VIRTUAL, arguments);
            }
            if (ClassFiles.isOfJdk(method.owner()) || (arguments.isEmpty() && !createsInnerObject)) {
                return false;
            }
            boolean returnsBean = follow(method, arguments);
            if (method.isConstructor()) {
                visitHolder(method.owner());
            }
            return returnsBean;
        }

        private boolean isNested(ClassDesc type) {
            return type.packageName().equals(owner.packageName())
                    && type.displayName().startsWith(owner.displayName() + "$");
        }

        /** Code that gets the bean as a callback, as in {@code executor.execute(this)}, is going to call it. */
        private void handOver(MethodName method, boolean hasReceiver, BitSet arguments) {
            int slot = hasReceiver ? 1 : 0;
            for (ClassDesc parameter : method.type().parameterList()) {
                if (arguments.get(slot)) {
                    classes.functionalMethod(parameter).ifPresent(callback -> callOnBean(callback, true, receiver()));
                }
                slot += ReferenceFlow.slots(parameter);
            }
        }

        @Override
        public void store(ClassDesc type, String name) {
            fields.add(field(type, name));
            visitHolder(type);
        }

        @Override
        public boolean load(ClassDesc type, String name) {
            return !fields.isEmpty() && fields.contains(field(type, name));
        }

        private Field field(ClassDesc type, String name) {
            return new Field(classes.fieldOwner(type, name), name);
        }
    }

    /** The arguments of a call in which only the receiver is the bean. */
    private static BitSet receiver() {
        BitSet arguments = new BitSet();
        arguments.set(0);
        return arguments;
    }
}
