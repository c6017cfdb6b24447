package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.linesOf;

import io.revtree.cli.credentials.IssuerClient;
import io.revtree.cli.credentials.IssuerLogin;
import io.revtree.cli.credentials.LoginFile;
import io.revtree.cli.credentials.Tokens;
import io.revtree.cli.terminal.Terminal;
import io.revtree.service.client.LoginRoutes;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A user's folder with a store, and with every kind of file that the command line writes and reads again. A release saves one as
 * {@code workspace.zip}. No commit in it waits for confirmation, since its deadline would pass.
 */
final class Workspace {

    /** The saved login. It is only read, and never sent. */
    static final IssuerLogin LOGIN = new IssuerLogin(
            new IssuerClient("https://issuer.example", "shell", "ca.crt", null, false),
            URI.create("https://issuer.example/token"),
            URI.create("https://issuer.example/revoke"),
            null,
            new Tokens("access", Instant.parse("2026-06-01T12:00:00Z"), "refresh"));

    private static final String FILE = "workspace.zip";

    private final Path folder;
    private final CommandLineRun revtree;

    private Workspace(Path folder) {
        this.folder = folder;
        this.revtree = new CommandLineRun(folder)
                .with("PATH", Objects.requireNonNull(System.getenv("PATH")))
                .with("TMPDIR", folder.toString())
                .with("XDG_CONFIG_HOME", folder.resolve("settings").toString());
    }

    /** Returns a copy of the workspace that a release saved. */
    static Workspace unpack(EarlierRelease release, Path folder) throws IOException {
        ZipFiles.unpack(release.folder().resolve(FILE), folder);
        return new Workspace(folder);
    }

    /** Fills a folder by commands of this build, and saves it for a release. */
    static void create(Path folder, EarlierRelease release) throws IOException {
        Workspace workspace = new Workspace(folder);
        workspace.createTree();
        workspace.createFiles();
        SortedMap<String, byte[]> files = ZipFiles.readFolder(folder);
        files.keySet().removeIf(name -> name.matches(".*/LOG[^/]*")); // RocksDB's logs describe the machine
        ZipFiles.write(release.folder().resolve(FILE), files);
    }

    private void createTree() throws IOException {
        for (String name :
                List.of("lab.proto", "lab.yaml", "access.yaml", "driver.sh", "observer.sh", "check.sh", "editor.sh")) {
            Files.writeString(ZipFiles.privateFile(folder.resolve(name)), CommandLineRun.resource("release/" + name));
        }
        revtree.file("spare.pub", succeed("keygen ./spare.key").out());
        succeed("keygen ./lab.key");
        succeed("init --schema ./lab.proto --root lab.Lab --seal-with ./lab.key -m begin");
        succeed("import ./lab.yaml -m import");
        succeed("tag first-key");
        succeed("rekey --key-file ./lab.key");
        reconcile(
                "reconcile push /switches/* --refs --read /dns --key-file ./lab.key --instance first -- ./driver.sh",
                2);
        succeed("set /profiles/spare vlan=31 --propose --author anna -m renumber");
        succeed("comment 1 saved --author bert");
        revtree.file("next/lab.proto", read("lab.proto").replace("string owner = 4;", "reserved 4;"));
        succeed("migrate --schema ./next/lab.proto --drop Lab.owner --propose --author anna -m disown");
    }

    private void createFiles() throws IOException {
        succeed("backup ./backup");
        succeed("schema --descriptor-set ./lab.desc");
        succeed("schema --dir ./protos");

        // This folder has an applied edit, a hotfix in the tree, and a planned change, addition and removal.
        succeed("export --dir ./config --split /switches/*");
        succeed("schema --json-schema --dir ./config");
        replace("config/switches/a.yaml", "Faro", "Porto");
        succeed("apply ./config -m relocate");
        succeed("set /switches/a site=Hotfix");
        replace("config/switches/a.yaml", "1500", "9000");
        String sealed = revtree.runWith("from-a-file", "seal", "/switches/c", "password")
                .succeeds()
                .out();
        revtree.file("config/switches/c.yaml", "profile: guest\npassword: " + sealed);
        Files.delete(folder.resolve("config/switches/b.yaml"));
        succeed("plan ./config --prune --out ./change.plan");

        // This folder was never applied.
        succeed("export --dir ./shared --split /profiles/* --format json");
        replace("shared/profiles/guest.json", "\"vlan\": 20", "\"vlan\": 21");

        // The schema of this store has the spelling of existing files.
        revtree.file("hosts/h1.yaml", "host-name: one\nmaxSize: 9007199254740993\nntp: [a, b]\n");
        revtree.file("inferred.proto", succeed("infer ./hosts").out());
        succeed("init --schema ./inferred.proto --root config.Root --store rocksdb:./inferred");
        succeed("import ./hosts /hosts -m import --store rocksdb:./inferred");

        createFleet();
        createFileForms();
        succeed("token ci --expires 36500d --tokens ./saved-tokens");
        succeed("token ci --keep-old 36500d --tokens ./saved-tokens");

        keepEdit("/dns", "s/lab.example/kept.example/", "kept.json");
        keepEdit("/switches/a", "s/revtree:sealed:[^\"]*/from-an-editor/", "locked.json");
        LoginFile login = loginFile();
        login.locked(() -> login.write(LOGIN));
    }

    /** Creates a store whose hosts inherit, and whose schema has the options of the native form, and files that it lacks. */
    private void createFleet() {
        revtree.file("fleet/groups/all.yaml", "mtu: 1500\nntp: {server: a}\nmode: 0644\n");
        revtree.file("fleet/groups/web.yaml", "mtu: 9000\ntoken: public\n");
        revtree.file("fleet/hosts/h1.yaml", "groups: [web]\nntp: {burst: true}\nenabled: false\n");
        revtree.file("fleet/hosts/h2.yaml", "mtu: 1400\nports: {eth0: 1}\nmotd: '{{ name }}'\n");
        revtree.file("fleet/zones/z1.yaml", "www.example: 192.0.2.1\nmail.example: 192.0.2.2\n");
        revtree.file("log.csv", "entry\nfirst\n");
        String infer = "infer ./fleet/groups ./fleet/hosts ./fleet/zones ./log.csv --key /log="
                + " --inherits Host=/groups/all,groups --inherit-deep Host --refers-to Host.groups=/groups"
                + " --map-at /hosts/*%20ports --no-secret /groups/*%20token";
        revtree.file("fleet.proto", succeed(infer).out());
        succeed("init --schema ./fleet.proto --root config.Root --store rocksdb:./layers");
        succeed("import ./fleet -m import --store rocksdb:./layers");
        revtree.file(
                "later/h3.yaml",
                "groups: [web]\npin: '4711'\nsession_token: none\nlabels: {rack: r1}\nusers: [{login: ann}]\n");
    }

    /** Creates a store and an exported folder with a file that is a list, and one that has two documents. */
    private void createFileForms() {
        revtree.file("roles/tasks/main.yaml", "- {name: install, mode: 0644}\n- {name: start}\n");
        revtree.file("roles/apps/shop.yaml", "port: 8080\n---\nport: 8081\nprofile: test\n");
        revtree.file("roles.proto", succeed("infer ./roles/tasks ./roles/apps").out());
        succeed("init --schema ./roles.proto --root config.Root --store rocksdb:./forms");
        succeed("import ./roles -m import --store rocksdb:./forms");
        succeed("export --dir ./plays --split /tasks/* --split /apps/* --store rocksdb:./forms");
    }

    private void keepEdit(String path, String substitution, String name) throws IOException {
        useEditor(substitution);
        String note = succeed("edit " + path + " --dry-run").err();
        Matcher kept = Pattern.compile("--resume (\\S+)(?: --unlock (\\w+))?").matcher(note);
        assertThat(kept.find()).as(note).isTrue();
        Files.move(Path.of(kept.group(1)), folder.resolve(name));
        if (kept.group(2) != null) {
            revtree.file(name + ".key", kept.group(2));
        }
    }

    private void replace(String name, String old, String replacement) throws IOException {
        assertThat(read(name)).contains(old);
        revtree.file(name, read(name).replace(old, replacement));
    }

    private CommandLineRun.Result succeed(String command) {
        CommandLineRun.Result result = revtree.run(arguments(command));
        assertThat(result.code()).as("%s", result).isZero();
        return result;
    }

    CommandLineRun revtree() {
        return revtree;
    }

    /** Splits a command at its spaces. {@code ./} stands for the workspace, and {@code %20} for a space. */
    String[] arguments(String command) {
        return Arrays.stream(command.split(" "))
                .map(word -> word.replace("%20", " ").replace("./", folder + "/"))
                .toArray(String[]::new);
    }

    String read(String name) throws IOException {
        return Files.readString(folder.resolve(name));
    }

    /** Lets {@code edit} change its text by a command of {@code sed}. */
    void useEditor(String substitution) {
        revtree.with("EDITOR", "'" + folder.resolve("editor.sh") + "' '" + substitution + "'");
    }

    /** Runs a reconciler until its programs have noted so many calls, and returns these. */
    List<String> reconcile(String command, int count) throws IOException {
        Path calls = revtree.file("calls", "");
        try (RunningCommand running = revtree.start(arguments(command))) {
            running.await(() -> linesOf(calls).size() >= count);
        }
        List<String> noted = Files.readAllLines(calls).subList(0, count);
        Files.delete(calls);
        return noted;
    }

    LoginFile loginFile() {
        Terminal terminal = new Terminal(
                InputStream.nullInputStream(),
                OutputStream.nullOutputStream(),
                OutputStream.nullOutputStream(),
                Map.of("XDG_CONFIG_HOME", folder.resolve("settings").toString()));
        return Objects.requireNonNull(
                LoginFile.of(new LoginRoutes("https://config.example/revtree").server(), terminal));
    }
}
