package io.revtree.spring;

import io.revtree.ConfigRoot;
import io.revtree.client.RevtreeClient;
import org.springframework.boot.autoconfigure.condition.AnyNestedCondition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;

/** The condition that an application opens a tree itself. One that only names a server for the client needs no store. */
final class OpensTree extends AnyNestedCondition {
    OpensTree() {
        super(ConfigurationPhase.REGISTER_BEAN);
    }

    @ConditionalOnMissingBean(RevtreeClient.class)
    static final class WithoutClient {}

    @ConditionalOnProperty("revtree.url")
    static final class WithUrl {}

    @ConditionalOnProperty("revtree.root-type")
    static final class WithRootType {}

    @ConditionalOnBean(ConfigRoot.class)
    static final class WithOwnRoot {}
}
