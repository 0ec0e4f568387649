package io.grove.client.spring.internal;

import java.lang.classfile.MethodModel;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;

/** A method or constructor, as class files refer to it. */
record MethodName(ClassDesc owner, String name, MethodTypeDesc type) {
    static MethodName of(Executable code) {
        Class<?> result = code instanceof Method method ? method.getReturnType() : void.class;
        return new MethodName(
                ClassFiles.name(code.getDeclaringClass()),
                code instanceof Method ? code.getName() : ConstantDescs.INIT_NAME,
                MethodTypeDesc.ofDescriptor(
                        MethodType.methodType(result, code.getParameterTypes()).descriptorString()));
    }

    static MethodName of(MethodModel method) {
        return new MethodName(
                method.parent().orElseThrow().thisClass().asSymbol(),
                method.methodName().stringValue(),
                method.methodTypeSymbol());
    }

    /** The method with this signature in another class. */
    MethodName in(ClassDesc other) {
        return new MethodName(other, name, type);
    }

    boolean hasSignatureOf(MethodName other) {
        return name.equals(other.name) && type.equals(other.type);
    }

    boolean isConstructor() {
        return name.equals(ConstantDescs.INIT_NAME);
    }

    @Override
    public String toString() {
        return isConstructor() ? "a constructor of " + owner.displayName() : owner.displayName() + "." + name;
    }
}
