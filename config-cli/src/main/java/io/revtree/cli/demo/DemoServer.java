package io.revtree.cli.demo;

import io.revtree.ConfigObserver;
import io.revtree.cli.command.OpenTree;
import io.revtree.cli.command.StoreAddress;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Terminal;
import io.revtree.reconciler.Reconciler;
import io.revtree.server.RevtreeServer;
import io.revtree.server.Role;
import io.revtree.server.TokenFile;
import io.revtree.service.text.Text;
import java.io.IOException;
import java.util.function.Consumer;

/**
 * A server on the store of the demonstration, with a reconciler for simulated devices. A RocksDB store has one writer, so commands can
 * only commit beside a running reconciler through such a server.
 *
 * @param url the URL of the server, which listens on the loopback interface
 * @param token the token of {@link #USER}
 * @param devices the devices that the reconciler configures
 */
record DemoServer(String url, String token, SimulatedDevices devices) {

    static final String USER = "Ben";

    /** Runs a part of the demonstration while the server is up. All devices have the present state when that part begins. */
    static void during(DemoFolder files, Terminal terminal, Consumer<DemoServer> part) {
        // The log of every request and call would bury the output of the commands.
        System.setProperty("org.slf4j.simpleLogger.log.io.revtree.server", "error");
        System.setProperty("org.slf4j.simpleLogger.log.io.revtree.reconciler", "error");
        SimulatedDevices devices = new SimulatedDevices();
        try (PrivateFolder folder = PrivateFolder.create(terminal);
                OpenTree tree = OpenTree.load(files.storeUrl(), StoreAddress.MAIN, "", null, new ConfigObserver() {});
                Reconciler reconciler = devices.startQuick(tree.root())) {
            TokenFile tokens = new TokenFile(folder.path().resolve("tokens"));
            String token = tokens.add(USER, Role.WRITE);
            try (RevtreeServer server =
                    RevtreeServer.builder(tree.root()).port(0).tokens(tokens).start()) {
                SimulatedDevices.awaitArrival(tree.root(), reconciler);
                part.accept(new DemoServer("http://" + server.uri().getAuthority(), token, devices));
            }
        } catch (IOException e) {
            throw new CommandFault("the server of the demonstration cannot be started: " + Text.reason(e), e);
        }
    }
}
