package io.revtree.cli.demo;

import static io.revtree.cli.demo.DemoStory.DEVICE;
import static io.revtree.cli.demo.DemoStory.ORIGINAL;

import com.google.gson.JsonParser;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.service.text.TextInput;
import java.io.InputStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The checks that follow the story without printing their commands. They commit on a branch, so that main stays as it was shown. */
final class DemoChecks {

    static final String BRANCH = "checks";

    private static final String SECRET_VALUE = "fjord-7Kq2";

    private final DemoFolder files;
    private final DemoShell shell;

    DemoChecks(DemoFolder files, DemoShell shell) {
        this.files = files;
        this.shell = shell;
    }

    /** Ends the demonstration with an error unless a value is as expected. */
    static void expect(String what, Object expected, @Nullable Object actual) {
        if (!expected.equals(actual)) {
            throw new CommandFault("the demonstration failed; this is not as expected: " + what);
        }
    }

    /** Returns the hash of the data at a revision, which does not depend on its history. */
    static String contentHash(DemoShell shell, String revision) {
        return shell.run("log", "--long", "-n", "1", "--at", revision).split("\t", -1)[1];
    }

    void run() {
        shell.run("branch", BRANCH);
        checkRestoreAndDisk();
        checkReferences();
        checkSecret();
    }

    private void checkRestoreAndDisk() {
        shell.run(
                onBranch(
                        "add",
                        "/devices",
                        "--json",
                        "{\"id\": \"onu-07-49\", \"kind\": \"ONU\", \"parent_id\": \"olt-07\", \"ports\": [{\"port_no\": 1}]}"));
        shell.run(onBranch("set", "/devices/olt-07/flows/30064771073", "actions[0].push_vlan=2007"));
        shell.run(onBranch("rm", "/devices/onu-20-48"));
        shell.run("diff", ORIGINAL, BRANCH, "--json-patch");
        shell.run("tag", "changed", BRANCH);
        String changed = shell.run(onBranch("export"));
        shell.run(onBranch("restore", "/", ORIGINAL));

        String inventory = TextInput.read(files.inventory().toString(), InputStream.nullInputStream());
        expect(
                "the restored inventory, read by a new process",
                json(inventory),
                json(shell.runApart(onBranch("export"))));
        expect(
                "the tag changed, read by a new process",
                json(changed),
                json(shell.runApart("export", "--at", "changed")));
        expect("the content hash of the restored inventory", contentHash(shell, ORIGINAL), contentHash(shell, BRANCH));
    }

    private void checkReferences() {
        shell.run(onBranch("add", "/adapters", "id=onu-g5"));
        shell.run(onBranch("set", DEVICE, "adapter=onu-g5"));
        shell.runRefused(onBranch("rm", "/adapters/onu-g5"));
        shell.run(onBranch("mv", "/adapters/onu-g5", "/adapters/fjord-g5"));
        expect(
                "the reference to a moved node",
                DEVICE + "\tadapter\t/adapters/fjord-g5",
                shell.run(onBranch("refs", "/adapters/fjord-g5")));
    }

    private void checkSecret() {
        String key = files.key().toString();
        shell.run("keygen", key);
        shell.run(onBranch("schema", "--secret", NetworkRules.SECRET, "--seal-with", key));
        shell.run(onBranch("set", DEVICE, "snmp_community=" + SECRET_VALUE));
        String sealed = shell.run(onBranch("get", DEVICE, "--field", "snmp_community"));
        expect("the secret without its key", true, sealed.startsWith("revtree:sealed:"));
        String revealed =
                shell.run(onBranch("get", DEVICE, "--field", "snmp_community", "--reveal", "--key-file", key));
        expect("the secret with its key", SECRET_VALUE, revealed);
    }

    private static String[] onBranch(String... args) {
        return Stream.concat(Stream.of(args), Stream.of("--branch", BRANCH)).toArray(String[]::new);
    }

    private static Object json(String text) {
        return JsonParser.parseString(text);
    }
}
