package io.revtree.spring;

import io.revtree.ConfigException;
import io.revtree.ConfigRoot;
import io.revtree.store.StoreException;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanInstantiationException;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;

/**
 * Shows why the tree could not be opened, instead of the traces of all beans that wait for it. The messages of Revtree say
 * what was wrong and what to do.
 */
final class RevtreeFailureAnalyzer implements FailureAnalyzer {

    @Override
    public @Nullable FailureAnalysis analyze(Throwable failure) {
        boolean own = false;
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof BeanCreationException creation) {
                own = isOwn(creation.getResourceDescription());
            } else if (cause instanceof BeanInstantiationException instantiation) {
                own |= instantiation.getBeanClass() == ConfigRoot.class;
            }
            // An exception in any other bean of the application needs its trace.
            if (own && (cause instanceof ConfigException || cause instanceof StoreException)) {
                return new FailureAnalysis("Revtree could not open the tree: " + cause.getMessage(), null, failure);
            }
        }
        return null;
    }

    /** Returns whether a bean is defined in the class of that name or, as Spring also writes it, in its class file. */
    private static boolean isOwn(@Nullable String resource) {
        return resource != null
                && resource.replace('/', '.').replace(".class]", "").endsWith(RevtreeAutoConfiguration.class.getName());
    }
}
