package io.revtree.cli.infer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.cli.CommandLineRun;
import io.revtree.service.table.CsvTable;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which of the leading columns of a table become its key. */
class LikelyKeysTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    serial          | owner,serial,model ops,SN100,a ops,SN200,b dev,SN300,a
    serial          | owner,serial,model ops,SN100,a dev,SN200,b
    Serial_No       | shelf,Serial_No a,1 a,2 b,3
    phone           | department,phone a,1 a,2 b,3
    code            | year,company,code 2030,x,1 2030,x,2
    rack,unit       | company,rack,unit x,a,1 x,a,2 x,b,1
    site,name       | company,site,name x,faro,cellar x,porto,cellar
    rack,unit       | owner,rack,unit o,a,1 o,a,2 p,b,1
    owner,repo      | owner,repo,stars a,x,1 a,y,2 b,x,3
    owner           | owner a b
    device,vlan     | device,vlan sw1,1 sw1,2
    vrf,prefix      | vrf,prefix red,a red,b blue,c
    vendor,serial   | vendor,serial a,1 a,2 b,1
    """)
    void aKeyHasNoNeedlessColumnThatIsConstantOrChangeable(String key, String rows) {
        CsvTable table = CsvTable.read(rows.replace(' ', '\n').getBytes(UTF_8), "t.csv", null, heading -> false);

        assertThat(new TableShape(table).child(Path.of("t.csv"), "t").key()).containsExactly(key.split(",", -1));
    }

    @Test
    void aColumnOfTheKeyThatIsUniqueByItselfIsNamed(@TempDir Path folder) {
        CommandLineRun revtree = new CommandLineRun(folder);
        Path doubtful = revtree.file("a.csv", "vrf,prefix\nred,a\nred,b\nblue,c");
        Path needed = revtree.file("b.csv", "vrf,prefix\nred,a\nred,b\nblue,a");

        assertThat(revtree.run("infer", doubtful.toString()).err()).contains("prefix is unique by itself");
        assertThat(revtree.run("infer", needed.toString()).err()).doesNotContain("unique by itself");
    }
}
