package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.JsonParser;
import de.siegmar.fastcsv.reader.CsvReader;
import io.revtree.cli.CommandLineRun.Result;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The import and export of CSV. */
class TablesTest {

    private static final String PLAIN =
            "name,vlan,serial_no,role,up,power\na,7,Zürich,SPINE,true,1.5\nb,8,\"x,y\",LEAF,false,2.5\n";

    private final Path folder;
    private final CommandLineRun revtree;

    TablesTest(@TempDir Path folder) {
        this.folder = folder;
        this.revtree = FleetTree.in(folder);
    }

    private Result load(String table) {
        return load(table, "/devs");
    }

    private Result load(String table, String path) {
        return revtree.runWith(table, "import", "-", path, "--format", "csv");
    }

    private String export(String pattern) {
        return revtree.run("find", pattern, "--format", "csv").succeeds().out();
    }

    private void fill(String yaml) {
        revtree.runWith(yaml, "import", "-", "--format", "yaml").commit();
    }

    private void assertReadAsPlain(byte[] table, String... options) throws IOException {
        String file = Files.write(folder.resolve("DEVS.CSV"), table).toString();
        Result result = revtree.run(Stream.concat(Stream.of("import", file, "/devs"), Stream.of(options))
                .toArray(String[]::new));
        assertThat(export("/devs/*")).as(result.err()).isEqualTo(PLAIN);
        revtree.run("rm", "--all", "/devs").commit();
    }

    @Test
    @Tag("ci")
    void aTableIsReadAsSpreadsheetsSaveIt() throws IOException {
        String german = "NAME;Vlan;Serial No.;Role;Up;Power\r\na;7;Zürich;spine;TRUE;1,5\r\nb;8,0;x,y;Leaf;no;2,5";
        for (String table : List.of(
                PLAIN,
                PLAIN + PLAIN.lines().findFirst().orElseThrow(),
                german,
                "sep=;\r\n" + german,
                german.replace(';', '\t'),
                german.replace(";", " | "),
                "Devices, by role;;;;;\nName:;core\n\n" + german.replace("\r\n", ";\r\n;;;\r\n"),
                PLAIN.replace('\n', '\r'),
                PLAIN.replaceAll("(?m)^", ","),
                PLAIN.replaceAll(",(?!y)", ", ").replace("\na", "\na\u00A0"))) {
            assertReadAsPlain(table.getBytes(StandardCharsets.UTF_8));
        }
        assertReadAsPlain(("\uFEFF" + PLAIN).getBytes(StandardCharsets.UTF_8));
        assertReadAsPlain(("\uFEFF" + PLAIN).getBytes(StandardCharsets.UTF_16LE));
        assertReadAsPlain(PLAIN.getBytes(StandardCharsets.ISO_8859_1));
        assertReadAsPlain(PLAIN.getBytes(Charset.forName("IBM850")), "--encoding", "cp850");
        assertReadAsPlain(PLAIN.replace("\n", ",Notes\n").getBytes(StandardCharsets.UTF_8), "--skip", "notes");
    }

    @Test
    void anEmptyCellBetweenTabsKeepsItsColumn() {
        load("name\tip\tserial_no\tmac\tvlan\na\t\t\"x\"\t\t7\n");

        assertThat(export("/devs/*")).isEqualTo("name,vlan,serial_no\na,7,x\n");
    }

    @Test
    void anImportChangesOnlyItsRowsAndColumnsAndCountsWhatItOverwrites() {
        fill(
                "devs: [{name: a, vlan: 1, role: LEAF, mtu: 9, labels: {rack: r1}, ports: [{no: 1}]}, {name: b, vlan: 2}]");

        assertThat(load("name,vlan,role,mtu,Labels.Site,BGP.ASN\na,5,,null,null,65001\nc,3\n")
                        .err())
                .isEqualTo("""
                revtree: 2 rows: 1 node added, 2 values overwritten, 2 newly set
                revtree: stdin:2:5: Labels.Site gets the text "null"; a table cannot empty a text, but set PATH FIELD= does [null-as-text]
                """);

        assertThat(JsonParser.parseString(revtree.run("export").out())).isEqualTo(JsonParser.parseString("""
                {devs: [{name: a, vlan: 5, role: LEAF, bgp: {asn: 65001}, labels: {rack: r1, Site: 'null'}, ports: [{no: 1}]},
                        {name: b, vlan: 2}, {name: c, vlan: 3}]}
                """));
    }

    @Test
    void allErrorsAreToldWithRowAndColumnAndNothingIsCommitted() {
        fill("devs: [{name: '007'}, {name: Up}, {name: z, serial_no: '1.10', octets: '1234567890123456789'}]");
        String before = export("/devs/*");

        Result result = load("""
                name,octets,serial_no,rolle,ip,mac,IP,password
                good,1,"two
                lines"

                a,1.23E+11,"1,23E+11"
                b,1.000,02-Jan,,x,y
                a,many
                ,1
                7
                up,,#N/A,,,,,4.56E+11,stray
                z,1234567890123450000,1.1
                """);

        assertThat(result.err().lines().map(line -> line.replaceFirst("^stdin:(\\S+): .*", "$1")))
                .as(result.err())
                .containsExactly(
                        "1:4",
                        "1:7",
                        "4:2",
                        "4:3",
                        "5:2",
                        "5:3",
                        "5:6",
                        "6:1",
                        "6:2",
                        "7:1",
                        "8:1",
                        "9:1",
                        "9:3",
                        "9:8",
                        "9:9",
                        "10:2",
                        "10:3",
                        "revtree: stdin has 17 errors; nothing was committed; --skip HEADING leaves a column out, and revtree import --extend adds it to the schema");
        assertThat(result.err())
                .contains("did you mean role?", "1.23E+11 was mangled", "is in row 4 too")
                .doesNotContain("4.56");
        assertThat(export("/devs/*")).isEqualTo(before);
        assertThat(load("name,serial_no\nz,'1.1\n7\n007\n").err()).contains("1 node added, 1 value overwritten");
    }

    @Test
    void aFileThatIsNotATableOfThePlaceIsRefused() {
        load("").fails(1, "is empty");
        load("a,hunter2\nb,hunter3").fails(1, "no row of headings");
        load("name,serial_no\na,\"open\nb,x\n").fails(1, "row 2", "quotes");
        load("name\na", "/").fails(1, "not a container");
        assertThat(load("name,vlan\na,1\nTotal,1").err()).contains("stdin:3:1: Total looks like a row of totals");
        assertThat(load("vlan\n1").err()).contains("give the table name");
        assertThat(load("name,ports\na,[]").err()).contains("is a child");
        assertThat(load("_path,asn\n/peers/0,1").err()).contains("path of a node in /devs");
        assertThat(load("_path,name\n/devs/a,b").err()).contains("must have the key of /devs/a");
    }

    @Test
    void aRowOfValuesDoesNotBecomeTheFieldsOfAnInferredSchema() {
        revtree.run(
                        "infer",
                        revtree.file("hosts.csv", "a,hunter2,10.0.0.1\nb,hunter3,10.0.0.2")
                                .toString())
                .fails(1, "row 1, column 3 looks like a value");
    }

    @Test
    void inferPrintsAFirstRowOfWordsAsNamesAndItsHelpSaysSo() {
        Result inferred = revtree.run(
                "infer", revtree.file("users.csv", "anna,first\nben,hunter2").toString());

        assertThat(inferred.out() + inferred.err()).contains("string anna = 1").doesNotContain("hunter2");
        assertThat(revtree.run("infer", "--help").out()).containsIgnoringWhitespaces("first full row of a table");
    }

    @Test
    void similarHeadingsAreImportedIntoTheFieldsThatWereInferredForThem(@TempDir Path other) {
        String table = revtree.file("rows.csv", "ID,Größe,Grosse,a b,A-B,é,e.x,#,%,Field\n1,2,3,4,5,6,7,8,9,10")
                .toString();
        String schema =
                revtree.file("rows.proto", revtree.run("infer", table).out()).toString();
        String store = "--store=rocksdb:" + other;
        revtree.run("init", "--schema", schema, "--root", "config.Root", store).commit();
        assertThat(revtree.run("import", table, "/rows", store).code()).isZero();

        assertThat(revtree.run("find", "/rows/*", "--format", "csv", store).out())
                .endsWith("\n1,2,3,4,5,6,7,8,9,10\n");
    }

    @Test
    void aTableWithoutEditsMustMakeTheExpectedChangeToo() {
        String table = revtree.file("keys.csv", "name\na").toString();
        Supplier<String> change = () ->
                revtree.run("import", table, "/devs", "--dry-run").err().replaceAll("(?s).*change (\\w{64}).*", "$1");
        String addition = change.get();
        assertThat(revtree.run("import", table, "/devs", "--expect", addition).code())
                .isZero();

        Result repeated = revtree.run("import", table, "/devs", "--expect", addition);
        assertThat(repeated.code()).isOne();
        assertThat(repeated.err()).contains("would not make the expected change");
        revtree.run("import", table, "/devs", "--expect", change.get()).isNote("nothing changed");
        revtree.run("import", table, "/devs", "--expect", change.get(), "--propose")
                .isNote("nothing changed");
        revtree.run("import", table, "/devs", "--expect", change.get(), "--confirm-within=1m")
                .isNote("nothing changed");
    }

    @Test
    void aPointAmongDecimalCommasIsNotGuessed() {
        assertThat(load("name;power\na;1.500\nb;2,5").err()).contains("stdin:2:2: power: 1.500 can have thousands");
        assertThat(load("name;power\na;1.500\nb;2.5").code()).isZero();
    }

    @Test
    void aNewNodeNeedsItsRequiredFields(@TempDir Path other) {
        CommandLineRun old = new CommandLineRun(other);
        Path schema = old.file(
                "r.proto",
                "syntax = 'proto2'; message R { repeated L l = 1; } message L { required string a = 1; required int32 c = 2; }");
        old.run("init", "--schema", schema.toString(), "--root", "R", "--child", "R.l=a")
                .commit();

        assertThat(old.runWith("a\nq", "import", "-", "/l", "--format", "csv").err())
                .contains("stdin:2: a new node needs a value for c");
    }

    @Test
    void anImportShowsItsProgress() {
        revtree.withConstantProgress();

        assertThat(load(PLAIN).err()).contains("2 rows read", "2 rows checked");
    }

    @Test
    void rowsWithoutKeysFillOnlyAnEmptyList() {
        assertThat(load("asn\n2\n1\n", "/peers").code()).isZero();

        assertThat(load("asn\n1\n", "/peers").err()).contains("have no keys");
        assertThat(export("/peers/*")).isEqualTo("_path,asn\n/peers/0,2\n/peers/1,1\n");
    }

    @Test
    void rowsAreAppendedOnlyToAListWithoutKeys() {
        load("asn\n2\n1\n", "/peers");

        revtree.runWith("asn\n1\n3\n", "import", "-", "/peers", "--format", "csv", "--append");

        assertThat(export("/peers/*")).isEqualTo("_path,asn\n/peers/0,2\n/peers/1,1\n/peers/2,1\n/peers/3,3\n");
        assertThat(revtree.runWith(PLAIN, "import", "-", "/devs", "--format", "csv", "--append")
                        .err())
                .contains("leave out --append", "nothing was committed");
    }

    @Test
    void aViolationNamesItsCell() {
        revtree.run("schema", "--rules");

        assertThat(load("name,vlan\na,1\nb,5000").out()).contains("stdin:3:2");
    }

    @Test
    void aSecretIsSealedAndExportedOnlyOnRequest() {
        load("name,password\na,hunter2");
        String sealed =
                revtree.run("find", "/devs/*", "--columns", "name,password").out();

        assertThat(export("/devs/*")).isEqualTo("name\na\n");
        assertThat(sealed).contains("revtree:sealed:").doesNotContain("hunter2");
        load(sealed).isNote("nothing changed");
    }

    @Test
    @Tag("ci")
    void anExportOfRandomValuesHasNoFormulaChangesNothingAndFillsAnEmptyTree() {
        long seed = Long.getLong("revtree.seed", 1);
        Random random = new Random(seed);
        List<String> parts = List.of(
                "=",
                "+",
                "-",
                "@",
                "'",
                "\"",
                ",",
                ";",
                "\t",
                "\r",
                "\n",
                " ",
                "\u00A0",
                "\u0085",
                "#",
                "é😀",
                "null",
                "TRUE",
                "true",
                "007",
                "1.10",
                "1.23E+11",
                "2-Jan",
                "[",
                "{",
                "name",
                "/",
                "*");
        Supplier<String> text = () -> random.ints(1 + random.nextInt(3), 0, parts.size())
                .mapToObj(parts::get)
                .collect(Collectors.joining());
        List<Map<String, Object>> devices = IntStream.range(0, 500)
                .mapToObj(i -> Map.<String, Object>of(
                        "name",
                        text.get() + "_" + i,
                        "serial_no",
                        text.get(),
                        "vlan",
                        -random.nextInt(3),
                        "power",
                        random.nextGaussian() * Math.pow(10, i % 60 - 30),
                        "octets",
                        Long.toUnsignedString(random.nextLong()),
                        "tags",
                        List.of(text.get()),
                        "hold",
                        "-" + i + ".5s",
                        "hash",
                        "+/8=",
                        "free",
                        List.<Object>of(text.get(), text.get(), "", -1.5, 1e30, false, Map.of("k", text.get()))
                                .get(i % 7),
                        "ports",
                        List.of(Map.<String, Object>of("no", -i, "note", text.get()))))
                .toList();
        revtree.runWith(new Gson().toJson(devices), "import", "-", "/devs").commit();
        String tree = revtree.run("export").out();
        String table = export("/**");

        assertThat(CsvReader.builder().ofCsvRecord(table).stream().flatMap(row -> row.getFields().stream()))
                .as("seed %d", seed)
                .noneMatch(cell -> cell.matches("(?s)\\s*[-+=@].*") && !cell.matches("-[\\d.]+(E-?\\d+)?"));
        assertThat(load(table, "/").err() + load(export("/devs/*")).err())
                .as("seed %d", seed)
                .isEqualTo("revtree: nothing changed\n".repeat(2));
        revtree.run("rm", "--all", "/devs").commit();
        Result filled = load(table, "/");
        assertThat(filled.code()).as("seed %d: %s", seed, filled.err()).isZero();
        assertThat(revtree.run("export").out().lines())
                .as("seed %d", seed)
                .containsExactlyElementsOf(tree.lines().toList());
    }

    @Test
    void theGuidePrintsWhatItShows(@TempDir Path other) throws IOException {
        String[] blocks =
                Files.readString(Path.of("../docs/guides/bulk-changes.md")).split("```\\w*\n", -1);
        CommandLineRun demo = new CommandLineRun(other).init();
        String file = demo.file("devices.csv", blocks[1]).toString();

        for (String heading : List.of("## Importing a table", "## Changing the nodes that match")) {
            String change = "";
            for (ShownSession.Step step :
                    ShownSession.below("guides/bulk-changes.md", heading).steps()) {
                String id = change;
                Result result =
                        step.run(demo, line -> line.replace("devices.csv", file).replace("CHANGE_ID", id));
                assertThat(step.matches(result)).as("%s", result).isTrue();
                change = (result.out() + result.err()).replaceFirst("(?s).*change (\\w+).*", "$1");
            }
        }
    }

    @Test
    void noErrorQuotesASecretThatHasSlippedOutOfItsColumn() {
        for (String table : List.of(
                "name,password,vlan\na,Sommer,Regen77,5",
                "name,password,vlan\na,Sommer,Regen77",
                "name,password,role\na,So\"mmer,Regen77\",",
                "name,password,vlan\na,Sommer,77.777",
                "name,password,tags\na,Sommer,Regen77",
                "name,password,bgp\na,Sommer,{\"Regen77\":1}",
                "name,vlan,password\na,Regen77",
                "name,vlan,pasword\na,Regen77",
                "name,vlan\na,Regen77,5",
                "name,vlan,password\na,\"5,Regen77\nb,6\",x",
                "name,vlan,\"password\na,5,Regen77\"\nb,6,x",
                "name,vlan,passworda,5,Regen77\nb,6,x",
                "password,name\nSommer,Regen77,a\nSommer,Regen77,b",
                "password,_path\nSommer,/Regen77,/devs/a",
                "a,Regen77,up\nb,Regen77,down",
                "a,ip.Regen77")) {
            Result result = load(table);

            assertThat(result.code()).as(table).isOne();
            assertThat(result.out() + result.err()).as(table).contains("stdin:").doesNotContain("mmer", "77");
        }
        assertThat(revtree.runWith("name,pw,vlan\na,x,Regen77", "import", "-", "/devs", "--format=csv", "--skip=pw")
                        .err())
                .contains("stdin:2:3: vlan", "int32")
                .doesNotContain("77");
        assertThat(load("name,vlan\na,many").err()).contains("\"many\"");
        assertThat(load("name,Notes\na,x").err()).contains("Notes");
    }

    @Test
    void aSplitSecretThatFitsTheNextColumnIsReported() {
        assertThat(load("name,password,serial_no\na,Sommer,Regen77,\nb,x,").err())
                .contains("row 2 has more cells than the header")
                .doesNotContain("77");
        assertThat(load("name,password,serial_no\nc,x,1,\nd,x,2,").err()).doesNotContain("more cells");
    }

    @Test
    void anInferredTableComesBackWithItsHeadingsAndNumbers(@TempDir Path other) {
        String table =
                "Größe,Name,站点,Serial No.,Note,2025,BGP.ASN,rackUnit\n1,a,x,s,,20000000,1,4\n0.5,b,y,t,,0.0001,2,5\n";
        CommandLineRun tree = new CommandLineRun(other);
        String file = tree.file("t.csv", table).toString();
        tree.run(
                        "init",
                        "--root",
                        "config.Root",
                        "--schema",
                        tree.file("t.proto", tree.run("infer", file).out()).toString())
                .commit();
        tree.run("import", file, "/t");

        assertThat(tree.run("find", "/t/*", "--format", "csv", "--native").out())
                .isEqualTo(table);
        assertThat(tree.run("find", "/t/*", "--format", "csv").out())
                .startsWith("Name,Größe,站点,Serial No.,2025,BGP.ASN,rackUnit\na,1,x,s,20000000,");
        for (String text : List.of("01234", "1.10")) {
            tree.runWith("{Name: c, Größe: '" + text + "'}", "import", "-", "/t/c", "--format", "yaml")
                    .fails(1, "would lose a zero");
        }
        tree.run("set", "/t/a", "grosse=1.10").commit();
        fill("devs: [{name: a, power: '1.10'}]"); // without plain_spelling, as protobuf reads it
    }

    @Test
    void aNumberDoesNotLoseZerosInSilence() {
        assertThat(load("name,vlan,power\na,0123,-01.5").err())
                .contains("stdin:2:2: vlan: 0123 would lose", "stdin:2:3:", "2 errors");
        assertThat(load("name,vlan,power\na,0,1.10\nb,10,2.50").err())
                .containsOnlyOnce("final zero")
                .contains("stdin:2:3: power");
    }

    @Test
    void theWordNullInATextGetsAWarning() {
        assertThat(load("name,serial_no,vlan\na,null,null").err()).containsOnlyOnce("gets the text \"null\"");
    }

    @Test
    void theAdviceForAListIsACell() {
        assertThat(load("name,tags\na,\"red, blue\"").err())
                .contains("[\"red\",\"blue\"]")
                .doesNotContain("tags=");
    }

    @Test
    void rowNumbersAndACountOfRowsAreSkipped() {
        assertThat(load(",name,vlan\n0,a,1\n1,b,2").err()).contains("column 1 numbers the rows");
        assertThat(load("name,vlan\nc,3\n(1 row)").err()).contains("row 3 counts the rows");
        assertThat(export("/devs/*")).isEqualTo("name,vlan\na,1\nb,2\nc,3\n");
    }
}
