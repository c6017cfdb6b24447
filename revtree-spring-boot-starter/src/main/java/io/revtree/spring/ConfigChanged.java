package io.revtree.spring;

import io.revtree.ConfigChange;
import io.revtree.ConfigEvent;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method of a singleton bean to be called after each commit that changes a matching node, whichever process
 * made it. Every instance of the application calls its own methods, for the commits after it opened the tree.
 *
 * <pre>{@code
 * public @ConfigChanged("/devices/*") void deviceChanged(ConfigChange change) { … }
 * }</pre>
 *
 * <p>The method takes a {@link ConfigChange}, and is called for each changed node; or a {@link ConfigEvent}, and is
 * called for each commit; or nothing. If changes were lost, as when the branch was deleted and created again, a method
 * that takes a {@link ConfigChange} gets each node that exists as an added one.
 *
 * <p>Calls of one method come one after the other, in the order of commits. An exception is logged, and the next change
 * follows. The calls begin when the application has created its beans. Data that their constructors read from the tree
 * stays up to date if the method applies each change to it.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface ConfigChanged {

    /**
     * Returns the path of the nodes, in which {@code *} stands for one segment and {@code **} for any number of them.
     *
     * @return the pattern
     */
    String value();

    /**
     * Returns the name under which the tag {@code listeners/NAME} keeps the last commit that the method was called for.
     * After a restart the method continues there, so that it hears of the commits in between. It may be called again
     * for the last commits. A commit for which it threw an exception is not repeated once a later one has succeeded.
     *
     * @return the name, or nothing to begin with the newest state at each start
     */
    String name() default "";
}
