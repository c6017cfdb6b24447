package io.revtree.service.operation;

import io.revtree.service.access.Identity;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** The names under which a server offers an {@link Operation}, and to whom. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Served {

    /** Returns the name of the gRPC method. */
    String rpc();

    /** Returns the HTTP method. */
    String method();

    /** Returns the path of the route. One segment can be a parameter, such as <code>{name}</code>. */
    String path();

    /** Returns the least role of the callers. */
    Identity.Ceiling role();

    /** Returns whether a write passes over a body, which it otherwise refuses. */
    boolean ignoresBody() default false;
}
