package io.revtree.spring;

import io.revtree.reconciler.WaveCheck;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;

/** Finds the methods with {@link ConfigReconciler} and {@link ConfigDriftCheck}. One that would never be called is refused. */
final class ReconcilerBeans implements BeanPostProcessor {

    /** The annotated methods of an application. */
    record Methods(List<TargetMethod<ConfigReconciler>> drivers, List<TargetMethod<ConfigDriftCheck>> driftChecks) {}

    private final ConfigurableListableBeanFactory beans;

    /** The classes behind the proxies of the beans that have annotated methods, by the name of the bean. */
    private final Map<String, Class<?>> annotated = new ConcurrentSkipListMap<>();

    private volatile boolean isComplete;

    ReconcilerBeans(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        Class<?> type = AopUtils.getTargetClass(bean);
        if (beans.containsBeanDefinition(name) && isAnnotated(type)) {
            if (isComplete) {
                throw new IllegalStateException("the bean " + name + " has a method for a reconciler that its declared"
                        + " type does not show, so it was not started; let its @Bean method return " + type.getName());
            }
            annotated.put(name, type);
        }
        return bean;
    }

    /** Returns the methods of all beans, and creates the lazy ones among these. */
    Methods find() {
        for (String name : beans.getBeanDefinitionNames()) {
            BeanDefinition definition = beans.getMergedBeanDefinition(name);
            if (annotated.containsKey(name) || (!definition.isAbstract() && isAnnotated(beans.getType(name, false)))) {
                if (!definition.isSingleton()) {
                    throw new IllegalStateException(
                            "the bean " + name + " has a method for a reconciler, and the scope "
                                    + definition.getScope() + "; move the method to a singleton");
                }
                Object bean = beans.getBean(name);
                annotated.putIfAbsent(name, AopUtils.getTargetClass(bean));
            }
        }
        isComplete = true;
        return new Methods(methods(ConfigReconciler.class, void.class), methods(ConfigDriftCheck.class, String.class));
    }

    /** Returns the bean that a property names as the check of waves. */
    WaveCheck waveCheck(String name) {
        if (!beans.containsBean(name) || !beans.isTypeMatch(name, WaveCheck.class)) {
            throw new IllegalArgumentException(
                    "the check '" + name + "' is not a bean of the type WaveCheck; those are "
                            + List.of(beans.getBeanNamesForType(WaveCheck.class)));
        }
        return beans.getBean(name, WaveCheck.class);
    }

    private <A extends Annotation> List<TargetMethod<A>> methods(Class<A> kind, Class<?> result) {
        List<TargetMethod<A>> found = new ArrayList<>();
        annotated.forEach((name, type) -> select(type, kind)
                .forEach((method, annotation) ->
                        found.add(new TargetMethod<>(beans.getBean(name), type, method, annotation, result))));
        found.sort(Comparator.comparing(TargetMethod::name));
        return found;
    }

    private static boolean isAnnotated(@Nullable Class<?> type) {
        return type != null
                && !(select(type, ConfigReconciler.class).isEmpty()
                        && select(type, ConfigDriftCheck.class).isEmpty());
    }

    private static <A extends Annotation> Map<Method, A> select(Class<?> type, Class<A> kind) {
        if (!AnnotationUtils.isCandidateClass(type, kind)) {
            return Map.of();
        }
        MethodIntrospector.MetadataLookup<A> lookup =
                method -> AnnotatedElementUtils.findMergedAnnotation(method, kind);
        try {
            return MethodIntrospector.selectMethods(type, lookup);
        } catch (IllegalStateException | LinkageError e) {
            return Map.of(); // its methods name missing classes, so it is a lazy bean that is never created
        }
    }
}
