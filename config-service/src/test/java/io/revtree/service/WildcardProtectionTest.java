package io.revtree.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.service.access.Protection;
import io.revtree.service.request.RefCondition;
import io.revtree.service.request.RefKind;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** A writer can replace a branch that only a wildcard protects. */
@Isolated("captures the log")
class WildcardProtectionTest {
    @Test
    void theCreationOfSuchABranchIsLogged() {
        PrintStream before = System.err;
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
        try (ReviewedNetwork network = new ReviewedNetwork()) {
            network.protections.add(new Protection("site-*", List.of("/**"), 1));
            network.service("anna").setRef(RefKind.BRANCH, "site-a", null, RefCondition.NONE);
            network.service("anna").setRef(RefKind.BRANCH, "work", null, RefCondition.NONE);
            network.service("admin").setRef(RefKind.BRANCH, "site-b", null, RefCondition.NONE);
        } finally {
            System.setErr(before);
        }

        assertThat(log.toString(StandardCharsets.UTF_8))
                .containsOnlyOnce("without a review")
                .contains("anna", "site-a");
    }
}
