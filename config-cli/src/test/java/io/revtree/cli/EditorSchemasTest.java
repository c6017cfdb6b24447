package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.revtree.ConfigRoot;
import io.revtree.examples.Inventory;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The schemas of {@code schema --json-schema}, given to an independent validator by the printed settings, as an editor does. */
@Tag("ci")
class EditorSchemasTest {

    private static final SchemaRegistry VALIDATORS = SchemaRegistry.withDefaultDialect(
            SpecificationVersion.DRAFT_7,
            registry -> registry.schemaLoader(loader -> loader.fetchRemoteResources(false)));

    @TempDir
    private Path top;

    private CommandLineRun revtree;
    private Path config;

    /** The schemas of the folder by the globs of their files. */
    private final Map<String, Schema> schemas = new HashMap<>();

    @BeforeEach
    void prepare() {
        revtree = new CommandLineRun(top);
        config = top.resolve("config");
    }

    private void export(String format, String... patterns) {
        List<String> args = new ArrayList<>(List.of("export", "--dir", config.toString(), "--format", format));
        List.of(patterns).forEach(pattern -> args.addAll(List.of("--split", pattern)));
        CommandLineRun.Result export = revtree.run(args.toArray(String[]::new));
        assertThat(export.code()).as(export.err()).isZero();
    }

    /** Writes the schemas, and returns the settings for a workspace that has the folder at its top. */
    private JsonObject writeSchemas() throws IOException {
        String settings = revtree.run("schema", "--json-schema", "--dir", config.toString())
                .succeeds()
                .out()
                .replace(Path.of("").toAbsolutePath().relativize(config).toString(), "config");
        JsonObject all = JsonParser.parseString(settings).getAsJsonObject();
        for (Map.Entry<String, JsonElement> entry :
                all.getAsJsonObject("yaml.schemas").entrySet()) {
            assign(entry.getKey(), entry.getValue());
        }
        for (JsonElement entry : all.getAsJsonArray("json.schemas")) {
            assign(
                    entry.getAsJsonObject().get("url").getAsString(),
                    entry.getAsJsonObject().get("fileMatch"));
        }
        return all;
    }

    private void assign(String file, JsonElement globs) throws IOException {
        Schema schema = VALIDATORS.getSchema(Files.readString(top.resolve(file)));
        globs.getAsJsonArray().forEach(glob -> schemas.put(glob.getAsString(), schema));
    }

    private List<?> errors(String file, String text) {
        List<Schema> matching = schemas.entrySet().stream()
                .filter(entry -> FileSystems.getDefault()
                        .getPathMatcher("glob:" + entry.getKey())
                        .matches(Path.of("/config", file)))
                .map(Map.Entry::getValue)
                .toList();
        assertThat(matching).as(file).isNotEmpty();
        return matching.stream()
                .flatMap(schema ->
                        schema.validate(text, file.endsWith(".json") ? InputFormat.JSON : InputFormat.YAML).stream())
                .toList();
    }

    /** Validates all files of nodes, and returns their number. */
    private int validateAll() throws IOException {
        try (Stream<Path> walk = Files.walk(config)) {
            List<String> files = walk.filter(Files::isRegularFile)
                    .map(file -> config.relativize(file).toString())
                    .filter(file -> !file.startsWith(".") && !file.equals("revtree.yaml"))
                    .toList();
            for (String file : files) {
                assertThat(errors(file, Files.readString(config.resolve(file))))
                        .as(file)
                        .isEmpty();
            }
            return files.size();
        }
    }

    @Test
    void everyExportedFileOfTheExampleNetworkIsValid() throws IOException {
        try (KvStore store = KvStores.open("rocksdb:" + revtree.store())) {
            ConfigRoot.open(store, Inventory.network()).close();
        }
        export("yaml", "/", "/adapters/*", "/devices/*", "/logical_devices/*");
        writeSchemas();

        assertThat(validateAll()).isGreaterThan(1000);
        assertThat(errors("devices/new.yaml", "kind: OLT\nparentId: 7\nports:\n- port_no: 1"))
                .isEmpty();
        assertThat(errors("devices/new.yaml", "kind: OLD")).isNotEmpty();
        assertThat(errors("devices/new.yml", "ports:\n- port_nr: 1")).isNotEmpty();
        assertThat(errors("adapters/new.yaml", "kind: OLT")).isNotEmpty();
    }

    @Test
    void childrenThatHaveFilesOfTheirOwnAreMarked() throws IOException {
        revtree.initSmall();
        export(
                "json",
                "/",
                "/health",
                "/adapters/xgs",
                "/devices/*/ports/*",
                "/logical_devices/*",
                "/logical_devices/l/ports/*");
        writeSchemas();

        assertThat(validateAll()).isEqualTo(8);
        assertThat(errors("root.yaml", "x-a: 1\nadapters: [{id: b}]\ndevices: [{id: a, flows: []}]"))
                .isEmpty();
        assertThat(errors("root.yaml", "health: {}")).isNotEmpty();
        assertThat(errors("root.yaml", "logicalDevices: []")).isNotEmpty();
        assertThat(errors("root.yaml", "devices: [{id: a, ports: []}]")).isNotEmpty();
        assertThat(errors("logical_devices/l.yaml", "ports: []")).isNotEmpty();
        assertThat(errors("logical_devices/m.yaml", "ports: []")).isEmpty();
    }

    @Test
    void anExportedSecretIsValidAndAPlainOneIsNot() throws IOException {
        revtree.initSmall()
                .run("set", "/devices/olt-1", "snmp_community=hunter2")
                .commit();
        String key = top.resolve("key").toString();
        assertThat(revtree.run("keygen", key).code()).isZero();
        assertThat(revtree.run("schema", "--secret", "access.Device.snmp_community", "--seal-with", key)
                        .code())
                .isZero();
        export("yaml", "/devices/*");
        writeSchemas();

        assertThat(config.resolve("devices/olt-1.yaml")).content().contains("revtree:sealed:");
        assertThat(validateAll()).isEqualTo(2);
        assertThat(errors("devices/a.yaml", "snmp_community: hunter2")).isNotEmpty();
        assertThat(errors("devices/a.yaml", "snmp_community: 1234")).isNotEmpty();
    }

    @Test
    void theManualShowsTheSettingsWhichBrokenFilesDoNotPrevent() throws IOException {
        revtree.initSmall();
        export("yaml", "/devices/*");
        Path broken = revtree.file("config/devices/broken.yaml", "vlan: [");
        String page = Files.readString(Path.of("../docs/guides/editors.md"));

        assertThat(writeSchemas())
                .isEqualTo(JsonParser.parseString(page.split("```json", -1)[1].split("```", -1)[0]));

        Files.delete(broken);
        CommandLineRun.Result plan = revtree.run("plan", config.toString(), "--exit-code");
        assertThat(plan.code()).as(plan.err()).isZero();
    }

    @Test
    void aLinkInThePlaceOfASchemaIsNotFollowed() throws IOException {
        revtree.initSmall();
        export("yaml", "/devices/*");
        Path other = revtree.file("other/devices.json", "mine");
        Path link = Files.createSymbolicLink(config.resolve(".schemas"), top.resolve("other"));
        revtree.run("schema", "--json-schema", "--dir", config.toString()).fails(1, "cannot be written");

        Files.delete(link);
        Files.createSymbolicLink(Files.createDirectory(link).resolve("devices.json"), other);
        writeSchemas();

        assertThat(other).hasContent("mine");
    }

    @Test
    void aPatternGivesTheSchemaOfANodeWithAllBelowIt() throws IOException {
        revtree.initSmall();
        Path file = top.resolve("device.json");
        revtree.run("schema", "--json-schema", "/devices/*", "--output", file.toString())
                .prints();
        Schema device = VALIDATORS.getSchema(Files.readString(file));
        Schema root = VALIDATORS.getSchema(
                revtree.run("schema", "--json-schema").succeeds().out());
        String whole = revtree.run("export").succeeds().out();

        assertThat(device.validate(
                        revtree.run("export", "/devices/olt-1").succeeds().out(), InputFormat.JSON))
                .isEmpty();
        assertThat(device.validate(whole, InputFormat.JSON)).isNotEmpty();
        assertThat(root.validate(whole, InputFormat.JSON)).isEmpty();
        revtree.run("schema", "--json-schema", "/**").fails(1, "access.Device", "nodes of one type");
        revtree.run("schema", "--json-schema", "/devices").fails(1, "/devices/*");
        revtree.run("schema", "--json-schema", "--dir", top.toString()).fails(1, "has no revtree.yaml");
        revtree.run("schema", "--json-schema", "/", "--dir", top.toString()).fails(2, "--json-schema takes");
        revtree.run("schema", "--json-schema", "--all").fails(2, "--json-schema takes");
        revtree.run("schema", "--json-schema", "--rules").fails(2, "--json-schema");
    }
}
