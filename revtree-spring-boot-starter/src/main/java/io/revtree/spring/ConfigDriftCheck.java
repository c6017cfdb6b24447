package io.revtree.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method of a singleton bean as the {@link io.revtree.reconciler.DriftCheck} of a {@link ConfigReconciler}: it finds devices
 * that have lost their applied state.
 *
 * <pre>{@code
 * public @ConfigDriftCheck("push") String drift(Target<Device> target) throws IOException { … }
 * }</pre>
 *
 * <p>The method takes the same parameter as that of the reconciler, and returns a description of the difference, or null if there is
 * none. The properties {@code revtree.reconcilers.NAME.drift.*} set the interval and the response.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface ConfigDriftCheck {

    /**
     * Returns the name of the reconciler. It may have placeholders, <code>${…}</code>.
     *
     * @return the name
     */
    String value();
}
