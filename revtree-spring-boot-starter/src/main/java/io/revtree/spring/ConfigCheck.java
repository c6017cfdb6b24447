package io.revtree.spring;

import io.revtree.CommitCheck;
import io.revtree.ConfigChange;
import io.revtree.ProposedCommit;
import io.revtree.Violations;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method of a singleton bean as a {@link CommitCheck check} of the commits that change a matching node. A
 * violation refuses the commit.
 *
 * <pre>{@code
 * public @ConfigCheck("/devices/*") void vlan(Device device, String path, Violations out) { … }
 * }</pre>
 *
 * <p>The method returns nothing, and takes {@link Violations} and, in any order:
 *
 * <ul>
 *   <li>a generated message and, if it likes, the path as a String; it is called for each added or changed node of
 *       that type;
 *   <li>or a {@link ConfigChange}; it is called for each change, also for removals;
 *   <li>a {@link ProposedCommit}, beside these to read other nodes, or alone to be called once for the commit.
 * </ul>
 *
 * <p>Checks run in the order of the {@code @Order} on their method, or else on their bean.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface ConfigCheck {

    /**
     * Returns the path of the nodes, in which {@code *} stands for one segment and {@code **} for any number of them.
     *
     * @return the pattern
     */
    String value();
}
