package io.revtree.spring;

import com.google.protobuf.Message;
import io.revtree.reconciler.Target;
import java.lang.annotation.Annotation;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.util.ReflectionUtils;

/**
 * A method of a bean that takes a {@link Target}: a {@link ConfigReconciler} or a {@link ConfigDriftCheck}. Immutable.
 *
 * @param <A> the annotation
 */
final class TargetMethod<A extends Annotation> {

    private final Object bean;
    private final Method method;
    private final Method invocable;
    private final A annotation;
    private final Class<? extends Message> nodeType;

    /** @throws IllegalStateException if the method has a wrong signature, or would return before its work is done */
    TargetMethod(Object bean, Class<?> beanType, Method method, A annotation, Class<?> result) {
        this.bean = bean;
        this.method = method;
        this.annotation = annotation;
        if (method.getReturnType() != result
                || method.getParameterCount() != 1
                || method.getParameterTypes()[0] != Target.class) {
            throw new IllegalStateException(this + " must return " + result.getSimpleName() + ", and take one "
                    + Target.class.getName() + "<M>, where M is the generated class of its nodes");
        }
        if (AnnotatedElementUtils.hasAnnotation(method, Async.class)
                || AnnotatedElementUtils.hasAnnotation(beanType, Async.class)) {
            throw new IllegalStateException(
                    this + " must not be @Async: its return means that the device has answered; remove @Async");
        }
        this.nodeType = ResolvableType.forMethodParameter(method, 0, beanType)
                .getGeneric(0)
                .resolve(Message.class)
                .asSubclass(Message.class);
        this.invocable = AopUtils.selectInvocableMethod(method, bean.getClass());
        ReflectionUtils.makeAccessible(invocable);
    }

    A annotation() {
        return annotation;
    }

    String name() {
        return method.getName();
    }

    Class<? extends Message> nodeType() {
        return nodeType;
    }

    /** Calls the method through the proxy of its bean, and throws its own exception, whose message the status shows. */
    @Nullable
    Object call(Target<?> target) throws Exception {
        try {
            return invocable.invoke(bean, target);
        } catch (InvocationTargetException e) {
            ReflectionUtils.rethrowException(e.getTargetException());
            throw e;
        }
    }

    @Override
    public String toString() {
        return "@" + annotation.annotationType().getSimpleName() + " on " + method;
    }
}
