package io.revtree.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method of a singleton bean as the driver of a {@link io.revtree.reconciler.Reconciler}: it is called for each matching node
 * until its device has the newest state. Of several instances of the application, one makes the calls.
 *
 * <pre>{@code
 * public @ConfigReconciler(value = "/devices/*", name = "push") void push(Target<Device> target) { … }
 * }</pre>
 *
 * <p>The method takes a {@link io.revtree.reconciler.Target} of the generated class of the nodes, and returns nothing. A return means
 * that the device has the state; after an exception the method is called again. It runs in several threads at once, for different
 * targets. The properties {@code revtree.reconcilers.NAME.*} are its {@link ReconcilerProperties settings}.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface ConfigReconciler {

    /**
     * Returns the path of the targets, in which {@code *} stands for one segment. It may have placeholders, <code>${…}</code>.
     *
     * @return the pattern
     */
    String value();

    /**
     * Returns the name under which the store keeps what was applied. A reconciler with a new name calls every target again, and knows
     * of no removed one, so set the name before you rename the method. It may have placeholders.
     *
     * @return the name, or nothing for the name of the method, with a warning
     */
    String name() default "";
}
