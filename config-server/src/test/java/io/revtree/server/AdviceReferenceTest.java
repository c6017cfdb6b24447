package io.revtree.server;

import io.revtree.service.request.AdviceCode;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** The table of codes in the manual is generated from {@link AdviceCode}. */
class AdviceReferenceTest {

    @Test
    void theTableFollowsFromTheCodes() throws IOException {
        GeneratedTables tables = new GeneratedTables("code", "meaning");
        for (AdviceCode code : AdviceCode.values()) {
            tables.add("codes", "`" + code + "`", code.meaning());
        }

        tables.assertInPage("docs/reference/advice.md");
    }
}
