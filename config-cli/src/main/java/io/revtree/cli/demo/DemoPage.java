package io.revtree.cli.demo;

import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import io.revtree.ConfigRoot;
import io.revtree.ConfigTransaction;
import io.revtree.Keyring;
import io.revtree.Schema;
import io.revtree.cli.command.Author;
import io.revtree.cli.proto.Protoc;
import io.revtree.cli.proto.SchemaSources;
import io.revtree.cli.terminal.CommandEnd;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Output;
import io.revtree.cli.terminal.Terminal;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.proto.json.JsonSource;
import io.revtree.reconciler.Reconciler;
import io.revtree.server.RevtreeServer;
import io.revtree.server.Role;
import io.revtree.server.TokenFile;
import io.revtree.service.Proposal;
import io.revtree.service.root.RootService;
import io.revtree.service.text.Text;
import io.revtree.service.value.Assignments;
import io.revtree.service.value.MaskedValues;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;

/**
 * Demo that serves the example network to a browser, with backdated commits by several authors and simulated devices. It is kept in memory, so that
 * nothing is left behind.
 */
final class DemoPage {

    private static final int SECONDS_TO_CLOSE = 5;
    private static final String DEVICE = "/devices/onu-07-11";
    private static final String REFUSING = "/devices/onu-01-02";
    private static final String PROPOSED = "Move the bakery to the business VLAN";
    private static final String FLOW = "/devices/olt-07/flows/30064771073";

    /** Level of the server's log of requests, which {@code serve} prints. */
    private static final String REQUESTS_LEVEL = "org.slf4j.simpleLogger.log.io.revtree.server.requests";

    /** Level of the reconciler's log. The page shows the simulated failures, and the terminal keeps the link in view. */
    private static final String RECONCILER_LEVEL = "org.slf4j.simpleLogger.log.io.revtree.reconciler";

    private final Terminal terminal;
    private final Output out;
    private final SimulatedDevices simulated = new SimulatedDevices();

    /** Time by which the next commit is backdated. */
    private volatile Duration age = Duration.ZERO;

    DemoPage(Terminal terminal, Output out) {
        this.terminal = terminal;
        this.out = out;
    }

    /**
     * Serves the page until Ctrl-C.
     *
     * @param port the port on this machine; 0 for a free one
     */
    void show(int port) {
        System.setProperty(REQUESTS_LEVEL, "warn");
        System.setProperty(RECONCILER_LEVEL, "error");
        out.line("# A network of a thousand devices in memory. Ctrl-C ends it, and nothing is left behind.");
        out.flush();
        try (CommandEnd end = new CommandEnd(SECONDS_TO_CLOSE);
                KvStore store = KvStores.open("memory:");
                PrivateFolder folder = PrivateFolder.create(terminal);
                ConfigRoot root = network(store, Keyring.generate(folder.path().resolve("key")));
                Reconciler devices = simulated.start(root)) {
            TokenFile tokens = new TokenFile(folder.path().resolve("tokens"));
            String writer = tokens.add("Ben", Role.WRITE);
            String reader = tokens.add("Rita", Role.READ);
            RevtreeServer server = RevtreeServer.builder(root)
                    .treeName("demo")
                    .port(port)
                    .tokens(tokens)
                    .start();
            URI page = server.loginUri(new Author().name(terminal));
            out.line(page.toString());
            out.line("# Other users log in with these tokens, or send them as Authorization: Bearer TOKEN.");
            out.line("Ben\twrite\t" + writer);
            out.line("Rita\tread\t" + reader);
            out.line(
                    "# The devices are simulated. Each change reaches them in waves; Reconcilers shows how far it is.");
            out.flush();
            if (terminal.hasReader()) {
                DesktopBrowser.open(page, terminal.environment());
            }
            end.await(() -> {
                devices.stop(Duration.ZERO);
                server.close();
            });
        } catch (IOException e) {
            throw new CommandFault("the web interface cannot be shown: " + Text.reason(e), e);
        }
    }

    private ConfigRoot network(KvStore store, Keyring keyring) throws IOException {
        FileDescriptorSet files = compiled();
        Schema.Builder builder = Schema.builder(files, "access.Network")
                .anyTypes(files)
                .deepMerge()
                .rules()
                .inherits(NetworkRules.HEIR, NetworkRules.LAYERS)
                .secret(NetworkRules.SECRET)
                .sealWith(keyring.publicKey());
        NetworkRules.REFERENCES.forEach(builder::refersTo);
        NetworkRules.UNIQUE.forEach(builder::unique);
        Schema schema = builder.build();
        JsonCodec json = new JsonCodec(schema.root(), schema.anyTypes());
        InstantSource past = () -> Instant.now().minus(age);
        age = Duration.ofDays(40);
        ConfigRoot root = ConfigRoot.builder(store, schema)
                .clock(past.withZone(ZoneOffset.UTC))
                .keyring(keyring)
                .author("Anna")
                .message("Import the inventory")
                .create(json.readWhole(JsonSource.ofJson(resource("/access/inventory.json")), schema.root()));
        root.tag("as-delivered");
        set(root, 21, "planning", "Move to the business VLAN", DEVICE, "vlan=77", "labels.contract=business");
        set(root, 9, "field service", "Exchange the unit", DEVICE, "model=G4-2", "serial_number=FJRD00AA17B2");
        set(root, 9, "field service", "Set the community of the new unit", DEVICE, "snmp_community=fjord-7Kq2");
        ConfigBranch upgrade = root.branch("upgrade", "main");
        set(upgrade, 8, "planning", "Prepare VLAN 300", DEVICE, "vlan=300");
        set(upgrade, 8, "planning", "Prepare VLAN 300", "/devices/onu-07-12", "vlan=300");
        set(upgrade, 8, "planning", "Prepare the outer VLAN 2007", FLOW, "actions[0].push_vlan=2007");
        set(root, 5, "field service", "Use the other uplink", FLOW, "actions[1].output_port=65");
        set(root, 3, "Anna", "Fault on the line, customer informed", DEVICE, "admin_state=DISABLED");
        set(root, 1, "night shift", "Try another VLAN", DEVICE, "vlan=12");
        age = Duration.ofHours(3);
        by(root, "night shift", "The customer left").remove("/devices/onu-20-48");
        age = Duration.ZERO;
        simulated.install(root);
        set(root.branch("business-line", "main"), 0, "planning", PROPOSED, "/devices/onu-09-03", "vlan=77");
        Proposal _ =
                new RootService(root, false).as("planning").proposals().propose("business-line", null, PROPOSED, null);
        rollOut(root);
        return root;
    }

    /** Makes the commits that the simulated devices still have to get when the page opens. */
    private void rollOut(ConfigRoot root) {
        by(root, "planning", "Offer the gigabit plan in five offices").transactVoid(transaction -> {
            for (String key : transaction
                    .keys("/devices")
                    .filter(key -> key.matches("onu-0[3-7]-.*"))
                    .toList()) {
                set(root, transaction, "/devices/" + key, "labels.plan=gigabit");
            }
        });
        set(root, 0, "night shift", "Move to a free VLAN", REFUSING, "vlan=" + (SimulatedDevices.VLAN_MAX + 10));
    }

    private void set(ConfigBranch branch, int daysAgo, String author, String message, String path, String... fields) {
        age = Duration.ofDays(daysAgo);
        by(branch, author, message).transactVoid(transaction -> set(branch, transaction, path, fields));
    }

    private static void set(ConfigBranch branch, ConfigTransaction transaction, String path, String... fields) {
        MaskedValues update = Assignments.toSet(
                        List.of(fields), transaction.get(path), branch.head().schema())
                .update();
        transaction.update(path, update.message(), update.mask());
    }

    private static ConfigBranch by(ConfigBranch branch, String author, String message) {
        return branch.with(CommitOptions.standard().author(author).message(message));
    }

    private FileDescriptorSet compiled() throws IOException {
        Path source = Files.createTempFile(terminal.temporaryFolder(), "network", ".proto");
        try {
            Files.writeString(source, resource("/access/network.proto"));
            return new SchemaSources(new Protoc(terminal.environment())).read(List.of(source), List.of());
        } finally {
            Files.delete(source);
        }
    }

    private static String resource(String name) throws IOException {
        try (InputStream content = DemoPage.class.getResourceAsStream(name)) {
            if (content == null) {
                throw new IOException(name + " is missing from this jar");
            }
            return new String(content.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
