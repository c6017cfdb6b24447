package io.revtree.spring;

import io.revtree.CommitCheck;
import io.revtree.ConfigRoot;
import io.revtree.ProposedCommit;
import io.revtree.Violations;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.BeanCurrentlyInCreationException;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.annotation.OrderUtils;

/**
 * The checks of an application: its beans of {@link CommitCheck} and its methods with {@link ConfigCheck}.
 *
 * <p>They are found by their definitions when the root is built, and their beans are asked for when a commit needs
 * them. So a check may depend on the root, and no commit during the start slips past it. A check that cannot be put in
 * force stops the start.
 */
final class CheckBeans implements BeanPostProcessor, ConfigRootCustomizer, SmartInitializingSingleton {

    private static final Logger LOG = LoggerFactory.getLogger(CheckBeans.class);

    private final ObjectProvider<ConfigRoot> root;
    private final ConfigurableListableBeanFactory beans;

    /** The annotated methods of the beans that were created, by the name of the bean. */
    private final Map<String, List<CheckMethod>> created = new ConcurrentHashMap<>();

    /** The checks that a root was built with; null before that. */
    private volatile @Nullable Declared declared;

    /** The checks in their order, once all beans exist. It asks for no bean, so it also works during the shutdown. */
    private volatile @Nullable List<CommitCheck> started;

    /**
     * The checks as the definitions of beans show them.
     *
     * @param checks the names of the beans of {@link CommitCheck}
     * @param methods the annotated methods, by the name of their bean
     */
    private record Declared(List<String> checks, Map<String, List<CheckMethod>> methods) {}

    private record Ranked(int order, CommitCheck check) {}

    CheckBeans(ObjectProvider<ConfigRoot> root, ConfigurableListableBeanFactory beans) {
        this.root = root;
        this.beans = beans;
    }

    /** Gives the root the checks. Without any it gets none, so that it pays nothing and still fast-forwards. */
    @Override
    public void customize(ConfigRoot.Builder builder) {
        Declared found = find();
        declared = found;
        if (!found.checks.isEmpty() || !found.methods.isEmpty()) {
            builder.check((commit, out) -> check(found, commit, out));
        }
    }

    private Declared find() {
        Map<String, List<CheckMethod>> methods = new LinkedHashMap<>();
        for (String name : beans.getBeanDefinitionNames()) {
            BeanDefinition definition = beans.getMergedBeanDefinition(name);
            List<CheckMethod> annotated = created.get(name);
            if (annotated == null) {
                annotated = CheckMethod.of(definition.isAbstract() ? null : beans.getType(name, false));
            }
            if (annotated.isEmpty()) {
                continue;
            }
            if (!definition.isSingleton()) {
                throw new IllegalStateException(annotated.get(0) + " is in the bean " + name + ", which has the scope "
                        + definition.getScope() + "; move the method to a singleton");
            }
            methods.put(name, annotated);
        }
        return new Declared(List.of(beans.getBeanNamesForType(CommitCheck.class, true, false)), methods);
    }

    private void check(Declared found, ProposedCommit commit, Violations out) {
        List<CommitCheck> checks = started;
        for (CommitCheck check : checks == null ? inOrder(found, name -> beanDuringStart(name, commit)) : checks) {
            check.check(commit, out);
        }
    }

    /** Returns the bean of a check; null if it needs the root, and the commit creates that with nothing in it. */
    private @Nullable Object beanDuringStart(String name, ProposedCommit commit) {
        try {
            return beans.getBean(name);
        } catch (BeanCreationException e) {
            if (!e.contains(BeanCurrentlyInCreationException.class)) {
                throw e;
            }
            if (commit.isFirst() && commit.diff().isEmpty()) {
                return null;
            }
            throw new IllegalStateException(
                    "the bean " + name + " has a check, and cannot be created before this commit is over; commit"
                            + " later, as in an ApplicationRunner, or let the check read from its ProposedCommit"
                            + " instead of other beans",
                    e);
        }
    }

    private List<CommitCheck> inOrder(Declared found, Function<String, @Nullable Object> beanNamed) {
        List<Ranked> ranked = new ArrayList<>();
        for (String name : found.checks) {
            if (beanNamed.apply(name) instanceof CommitCheck check) {
                ranked.add(new Ranked(check instanceof Ordered ordered ? ordered.getOrder() : order(name), check));
            }
        }
        found.methods.forEach((name, methods) -> {
            for (CheckMethod method : methods) {
                Integer own = OrderUtils.getOrder(method.method());
                ranked.add(new Ranked(own == null ? order(name) : own, method.on(() -> beanNamed.apply(name))));
            }
        });
        return ranked.stream()
                .sorted(Comparator.comparingInt(Ranked::order))
                .map(Ranked::check)
                .toList();
    }

    /** Returns the order on the class of a bean, or on the method that creates it. */
    private int order(String name) {
        Order order = beans.findAnnotationOnBean(name, Order.class, false);
        return order == null ? Ordered.LOWEST_PRECEDENCE : order.value();
    }

    /** Notes the annotated methods of a bean, and refuses a check that its definition did not show. */
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        Class<?> type = AopUtils.getTargetClass(bean);
        List<CheckMethod> methods = CheckMethod.of(type);
        Declared found = declared;
        if (found != null
                && beans.containsBeanDefinition(name)
                && (methods.size() > found.methods.getOrDefault(name, List.of()).size()
                        || (bean instanceof CommitCheck && !found.checks.contains(name)))) {
            throw new IllegalStateException("the bean " + name + " has a check that its declared type does not show,"
                    + " so commits would pass without it; let its @Bean method return " + type.getName());
        }
        if (beans.containsBeanDefinition(name)) {
            // A factory bean and its product have one name.
            created.merge(name, methods, (earlier, later) -> later.isEmpty() ? earlier : later);
        }
        return bean;
    }

    /** Creates the beans of all checks, also lazy ones, and refuses methods that would never be called. */
    @Override
    public void afterSingletonsInstantiated() {
        Declared present = find();
        List<CheckMethod> methods =
                present.methods.values().stream().flatMap(List::stream).toList();
        methods.forEach(method -> method.refuseIdleIn(root.getObject().head()));
        Declared found = declared;
        if (found != null) {
            Map<String, Object> instances = new LinkedHashMap<>();
            found.checks.forEach(name -> instances.put(name, beans.getBean(name)));
            found.methods.keySet().forEach(name -> instances.put(name, beans.getBean(name)));
            started = inOrder(found, instances::get);
        } else if (!methods.isEmpty()) {
            throw new IllegalStateException(methods.get(0) + " is not in force, because the application builds its own"
                    + " ConfigRoot; pass its builder to all beans of ConfigRootCustomizer");
        } else if (!present.checks.isEmpty()) {
            // Only a warning, because the application may have given these beans to its builder itself.
            LOG.warn(
                    "the starter has not registered the commit checks {}, because the application builds its own ConfigRoot; pass"
                            + " its builder to all beans of ConfigRootCustomizer",
                    present.checks);
        }
    }
}
