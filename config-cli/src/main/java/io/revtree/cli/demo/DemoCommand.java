package io.revtree.cli.demo;

import io.revtree.cli.command.Subcommand;
import io.revtree.cli.terminal.Output;
import io.revtree.service.value.Arguments;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code demo} command, which demonstrates the other commands on an example network. */
@Command(
        name = "demo",
        description = {
            "Demonstrate Revtree on an example network of a thousand devices.",
            "The demonstration imports the network into a RocksDB store in a folder. A rule refuses a mistake, blame shows"
                    + " who changed a value, a change arrives at simulated devices, and a harmful change of an inherited value is rolled back."
                    + " For the last two steps, a server listens on a free port of the loopback interface.",
            "Each of these commands is printed before it runs. Further checks then run quietly: a new process reads the"
                    + " data from the disk, a state is restored, references are enforced, and a secret is sealed and revealed."
                    + " The exit code is 1 if a check fails. The folder of an earlier demonstration is replaced.",
            "With --page, the network is in memory, and the web interface shows it with its history while simulated"
                    + " devices catch up with it. The command also prints tokens of two other users."
        })
public final class DemoCommand extends Subcommand {

    private static final int PORT_MAX = 65_535;

    @Option(
            names = "--page",
            description = "Show the network in the web interface until Ctrl-C, with the changes of several authors.")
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
            throw usage("--port is the port of the web interface; add --page");
        }
        Path folder = given == null ? Path.of("revtree-demo") : given;
        DemoFolder files = new DemoFolder(folder);
        out.line("# " + (files.prepare() ? "Created again: " : "Created: ") + folder
                + ", with the protobuf schema and the inventory of an example network.");
        DemoShell shell = new DemoShell(program(), out)
                .with(Map.of("REVTREE_STORE", files.storeUrl(), "REVTREE_SERVER", "", "REVTREE_KEY_FILE", ""));
        new DemoStory(files, shell).tell();
        shell.say("Checking restore, tags, hashes, references and a secret on the branch " + DemoChecks.BRANCH
                + ", and the data on the disk...");
        new DemoChecks(files, shell).run();
        shell.line("# All checks passed. The device kept VLAN " + DemoStory.GOOD_VLAN
                + ", and a new process read back the data that was written.");

        String command = Arguments.quoted(terminal().command());
        shell.say("Explore this tree:     " + command + " log --store " + Arguments.quoted(files.storeUrl()));
        shell.line("# See the web interface: " + command + " demo --page");
        shell.line("# Build your own tree:   docs/tutorial.md");
    }
}
