package io.revtree.cli.demo;

import com.google.gson.JsonParser;
import io.revtree.cli.command.Subcommand;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Output;
import io.revtree.cli.terminal.TextInput;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code demo} command, which demonstrates the other commands on an example network. */
@Command(
        name = "demo",
        description = {
            "Demonstrate the commands on a network of a thousand devices.",
            "The demonstration imports the network into a RocksDB store in a folder, changes it and restores it. A new"
                    + " process then checks the data on the disk, rules refuse two mistakes, and a secret is sealed and revealed. Each command is printed before it runs. The folder of"
                    + " an earlier demonstration is replaced.",
            "With --page, the network is in memory, and a browser shows it with its history, while simulated devices catch up with it. The command also prints tokens of two other users."
        })
public final class DemoCommand extends Subcommand {

    private static final int PORT_MAX = 65_535;

    @Option(
            names = "--page",
            description = "Show the network in a browser until Ctrl-C, with the changes of several authors.")
    private boolean page;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "With --page: the port to listen at on this machine; by default a free one.")
    private @Nullable Integer port;

    @Parameters(paramLabel = "DIR", arity = "0..1", description = "The folder; by default revtree-demo.")
    private @Nullable Path given;

    @Override
    protected void run(Output out) {
        if (page) {
            if (given != null) {
                throw usage("--page writes no files; leave out " + given);
            }
            if (port != null && (port < 0 || port > PORT_MAX)) {
                throw usage("a port is 0 to " + PORT_MAX + ", not " + port);
            }
            new DemoPage(terminal(), out).show(port == null ? 0 : port);
            return;
        }
        if (port != null) {
            throw usage("--port is the port of the page; add --page");
        }
        Path folder = given == null ? Path.of("revtree-demo") : given;
        DemoFolder files = new DemoFolder(folder);
        out.line("# " + (files.prepare() ? "Created again: " : "Created: ") + folder
                + ", with the schema, the inventory and the store of this demonstration.");
        run(files, new DemoShell(program(), out, files.store()));
    }

    private static void run(DemoFolder files, DemoShell shell) {
        shell.say("The first step is a tree with a schema and its rules, which the store keeps.");
        init(files, shell);
        shell.run("import", files.inventory().toString(), "-m", "Import the inventory");
        shell.run("ls", "/");
        same(
                shell,
                "the number of devices, 1000",
                "1000",
                shell.run("ls", "/devices", "--count").strip());
        shell.run("tag", "as-delivered");
        shell.run("get", "/devices/onu-07-11", "--depth", "1");

        shell.say("Every change is a commit.");
        shell.run(
                "set",
                "/devices/onu-07-11",
                "vlan=77",
                "admin_state=DISABLED",
                "--author",
                "Anna",
                "-m",
                "Move to VLAN 77");
        shell.run(
                "add",
                "/devices",
                "--json",
                "{\"id\": \"onu-07-49\", \"kind\": \"ONU\", \"parent_id\": \"olt-07\", \"ports\": [{\"port_no\": 1}]}",
                "-m",
                "Connect a new customer");
        shell.run(
                "set",
                "/devices/olt-07/flows/30064771073",
                "actions[0].push_vlan=2007",
                "-m",
                "Change one action of a flow");
        shell.run("rm", "/devices/onu-20-48", "-m", "The customer left");
        shell.run("log");
        shell.run("diff", "as-delivered", "main");
        shell.run("diff", "as-delivered", "main", "--json-patch");
        shell.run("blame", "/devices/onu-07-11");
        shell.run("tag", "changed");
        String changed = shell.run("export");

        shell.say("Any earlier state can be restored. This makes another commit.");
        shell.run("restore", "/", "as-delivered", "-m", "Back to what was delivered");
        shell.run("tag");

        shell.say("A new process reads the data from the disk.");
        String restored = shell.runApart("export");
        String changedAgain = shell.runApart("export", "--at", "changed");
        String head = shell.runApart("log", "--long", "-n", "1");
        String delivered = shell.run("log", "--long", "-n", "1", "--at", "as-delivered");

        shell.say("The data that it read is compared with the original:");
        String inventory = TextInput.read(files.inventory().toString(), InputStream.nullInputStream());
        same(shell, "main, as read by the new process, and inventory.json", json(inventory), json(restored));
        same(
                shell,
                "tag changed, as read by the new process, and as it was written",
                json(changed),
                json(changedAgain));
        same(shell, "the content hashes of main and as-delivered", hash(delivered), hash(head));

        showRules(shell);
        showSecret(files, shell);
        shell.say("To continue, use the store " + files.store() + ". Every command has the option --help.");
    }

    private static void init(DemoFolder files, DemoShell shell) {
        List<String> init = new ArrayList<>(
                List.of("init", "--schema", files.schema().toString(), "--root", "access.Network", "--rules"));
        NetworkRules.REFERENCES.forEach(
                (field, container) -> init.addAll(List.of("--refers-to", field + "=" + container)));
        init.addAll(List.of("--unique", NetworkRules.UNIQUE));
        shell.run(init.toArray(String[]::new));
    }

    private static void showRules(DemoShell shell) {
        shell.say("The rules of the schema bind every writer.");
        shell.runRefused("set", "/devices/onu-07-11", "vlan=5000", "adapter=onu-g5");

        shell.say("A node that others refer to cannot be removed. It can move, and its references follow.");
        shell.run("add", "/adapters", "id=onu-g5");
        shell.run("set", "/devices/onu-07-11", "adapter=onu-g5");
        shell.runRefused("rm", "/adapters/onu-g5");
        shell.run("mv", "/adapters/onu-g5", "/adapters/fjord-g5");
        shell.run("refs", "/adapters/fjord-g5");
    }

    private static void showSecret(DemoFolder files, DemoShell shell) {
        String key = files.key().toString();
        shell.say("A secret is encrypted before it enters the tree. Everybody can write it.");
        shell.runWithNotes("keygen", key);
        shell.runWithNotes("schema", "--secret", NetworkRules.SECRET, "--seal-with", key);
        shell.run("set", "/devices/olt-07", "snmp_community=fjord-7Kq2");
        shell.run("get", "/devices/olt-07", "--field", "snmp_community");

        shell.say("Only the private key reads it.");
        shell.run("get", "/devices/olt-07", "--field", "snmp_community", "--reveal", "--key-file", key);
    }

    private static Object json(String text) {
        return JsonParser.parseString(text);
    }

    private static String hash(String logLine) {
        return logLine.split("\t", -1)[1];
    }

    private static void same(DemoShell shell, String what, Object expected, Object actual) {
        if (!expected.equals(actual)) {
            throw new CommandFault("the demonstration failed; these differ: " + what);
        }
        shell.result("equal: " + what);
    }
}
