package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class ExemptionTableTest {

    private enum SampleExemption implements Exemption {
        USED,
        UNUSED;

        @Override
        public String reason() {
            return "A reason.";
        }
    }

    private final ExemptionTable table = new ExemptionTable("a sample", SampleExemption.values());

    @Test
    void countsTheUsesOfAllThreadsOfARunAndListsUnusedExemptionsToo() throws InterruptedException {
        table.run(9, SampleExemption.USED::use);
        table.run(7, () -> {
            Thread thread = new Thread(SampleExemption.USED::use);
            thread.start();
            thread.join();
            assertThat(SampleExemption.USED.excuses(true)).isTrue();
        });
        table.run(5, () -> assertThat(SampleExemption.UNUSED.excuses(false)).isFalse());
        SampleExemption.UNUSED.use();

        assertThat(table).hasToString("""
                Exemptions of a sample in 3 seeds:
                     uses   seeds   first  exemption
                        3       2       7  USED: A reason.
                        0       0       -  UNUSED: A reason.
                """);
    }

    @Test
    void anExemptionThatTheTableLacksFailsTheRun() {
        Exemption foreign = () -> "Another reason.";

        assertThatThrownBy(() -> table.run(1, foreign::use)).hasMessageContaining("is not an exemption of a sample");
    }
}
