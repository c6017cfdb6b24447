package io.revtree.cli.demo;

import static io.revtree.cli.demo.DemoChecks.expect;

import io.revtree.service.value.Arguments;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The visible part of the demonstration, which must fit on two screens: four changes, of which two stay. */
final class DemoStory {

    static final String DEVICE = "/devices/onu-07-11";

    /** The tag of the inventory as it was imported. */
    static final String ORIGINAL = "as-delivered";

    static final int GOOD_VLAN = 300;

    private static final String ADAPTER = "/adapters/onu-g4";
    private static final String HARMFUL = "config.retries=" + 5 * SimulatedDevices.RETRIES_MAX;
    private static final String CANARY = "/devices/onu-01-00";
    private static final int SHORT_ID_CHARS = 12;

    private final DemoFolder files;
    private final DemoShell shell;

    DemoStory(DemoFolder files, DemoShell shell) {
        this.files = files;
        this.shell = shell;
    }

    void tell() {
        shell.type("export REVTREE_STORE=" + Arguments.quoted(files.storeUrl()));
        importInventory();
        refuseMistake();
        showAuthor();
        DemoServer.during(files, shell.terminal(), server -> {
            shell.say("3. A reconciler brings each commit to the simulated devices, in waves of "
                    + SimulatedDevices.WAVES + " with a health check.");
            shell.line("# It runs in this process, with a server at which " + DemoServer.USER + " is logged in.");
            shell.type("export REVTREE_STORE= REVTREE_SERVER=" + server.url());
            DemoShell client = shell.with(
                    Map.of("REVTREE_STORE", "", "REVTREE_SERVER", server.url(), "REVTREE_TOKEN", server.token()));
            deliverChange(client, server);
            rollBackChange(client, server);
        });
    }

    private void importInventory() {
        List<String> init = new ArrayList<>(
                List.of("init", "--schema", files.schema().toString(), "--root", "access.Network", "--rules"));
        NetworkRules.REFERENCES.forEach(
                (field, container) -> init.addAll(List.of("--refers-to", field + "=" + container)));
        NetworkRules.UNIQUE.forEach(field -> init.addAll(List.of("--unique", field)));
        init.addAll(List.of("--inherits", NetworkRules.HEIR + "=" + NetworkRules.LAYERS));
        shell.show(init.toArray(String[]::new));
        shell.show("import", files.inventory().toString(), "-m", "Import the inventory");
        expect("the number of devices", "1000", shell.show("ls", "/devices", "--count"));
        shell.show("tag", ORIGINAL);
    }

    private void refuseMistake() {
        shell.say("1. The rules of the schema refuse a mistake.");
        shell.showRefused("set", DEVICE, "vlan=5000", "adapter=onu-g5");
    }

    private void showAuthor() {
        shell.say("2. Every change is a commit, so the tree knows who changed what.");
        shell.show("set", DEVICE, "vlan=77", "--author", "Anna", "-m", "Move to the business VLAN");
        shell.show("diff", ORIGINAL, "main");
        shell.show("blame", DEVICE, "vlan");
    }

    private static void deliverChange(DemoShell client, DemoServer server) {
        client.show("set", DEVICE, "vlan=" + GOOD_VLAN, "-m", "Move to the new uplink");
        client.show("status", "--wait", "main");
        expect(
                "the VLAN that has arrived at the device",
                GOOD_VLAN,
                server.devices().vlanOf(DEVICE));
    }

    private static void rollBackChange(DemoShell client, DemoServer server) {
        String before = DemoChecks.contentHash(client, "main");
        client.say("4. One value that 980 devices inherit does harm. It stops at its canary, and is rolled back.");

        client.show("set", ADAPTER, HARMFUL, "--dry-run");
        String commit = client.show(
                "set",
                ADAPTER,
                HARMFUL,
                "-m",
                "Retry more",
                "--confirm-within",
                "5m",
                "--confirm-when-applied",
                SimulatedDevices.NAME);
        client.showRefused("unconfirmed", "--wait", commit.substring(0, SHORT_ID_CHARS));
        expect("the content hash after the rollback", before, DemoChecks.contentHash(client, "main"));
        client.run("status", "--wait", "main");
        expect(
                "the devices that got the change",
                Map.of(CANARY, false),
                server.devices().overloaded());
        expect(
                "the VLAN of the device after the rollback",
                GOOD_VLAN,
                server.devices().vlanOf(DEVICE));
        client.line("# Only " + CANARY + " got the change, and it is healthy again.");
    }
}
