package io.revtree.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ExemptionTable;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A short script for each limit of resealing, since random scripts meet these only rarely. A script that no longer uses its exemption shows
 * that the limit is gone: delete the exemption, and its sentence in the manual.
 */
@Tag("ci")
class UpkeepLimitsTest {

    /** Each step is written as its number, its action and its seed. A failure prints the commands. */
    @ParameterizedTest
    @CsvSource({
        "UNMARKED_TEXT, 1:CHANGE_SCHEMA:8787 2:SET:686912 7:PRUNE:353479 8:REVERT:904591 9:CHANGE_SCHEMA:842920 10:APPLY:79330 11:REVERT:98394",
        "PRUNED_RESEALING, 4:SET:74614 6:REKEY:0 7:REKEY:0 8:PRUNE:830309 13:MERGE:795779",
        "RESEALING_BY_WRITE, 1:SET:36443 2:SET:58881 3:REKEY:0 4:REVERT:58730 5:MERGE:34545",
        "REPEATED_MARK, 2:REKEY:0 3:SET:710559 6:CHANGE_SCHEMA:217672 7:CHANGE_SCHEMA:777275 12:CHANGE_SCHEMA:174678 14:MERGE:240501",
        "EMPTY_PROPOSAL, 5:REKEY:0 7:CATCH_UP:874797 9:PROPOSE:242125 11:SET:554151 14:LAND:476872",
        "EXTRA_CALL, 1:PAUSE:0 2:SET:919376 3:REKEY:0 4:UNDO:623571 5:SET:576670 6:WAIT:0",
        "EXTRA_WAVE, 1:ROLL_OUT:881 17:SET:2237 18:WAIT:0 19:REKEY:0 20:SET_ALL:74874"
    })
    void eachLimitIsMetByAShortScript(ProductExemption limit, String steps, @TempDir Path folder) throws Exception {
        List<Step> script = script(steps);
        ExemptionTable exemptions = new ExemptionTable(steps, ProductExemption.values());

        exemptions.run(
                0, () -> assertThat(new ProductSimulation(folder).run(script)).isNull());

        assertThat(exemptions.uses(limit)).as("%s", exemptions).isEqualTo(1);
    }

    @Test
    void aRollbackIsWholeAfterBothBranchesHaveMarkedItsSecretAndMerged(@TempDir Path folder) throws Exception {
        String steps = "6:CHANGE_SCHEMA:126790 9:SET:499519 10:CATCH_UP:153873 11:CHANGE_SCHEMA:217672"
                + " 12:CATCH_UP:153873 13:MERGE:153873";

        new ExemptionTable(steps, ProductExemption.values())
                .run(
                        0,
                        () -> assertThat(new ProductSimulation(folder).run(script(steps)))
                                .isNull());
    }

    private static List<Step> script(String steps) {
        return Stream.of(steps.split(" "))
                .map(step -> step.split(":"))
                .map(parts -> new Step(Integer.parseInt(parts[0]), Action.valueOf(parts[1]), Long.parseLong(parts[2])))
                .toList();
    }
}
