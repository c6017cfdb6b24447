package io.revtree.cli;

import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.DynamicMessage;
import io.revtree.ConfigRoot;
import io.revtree.Schema;
import io.revtree.cli.proto.Protoc;
import io.revtree.cli.proto.SchemaSources;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests for an option {@code --child} that would have no effect. */
class ChildOptionTest {

    private static final String ROOT = """
            syntax = "proto3";
            package lab;
            message Root { Resources resources = 1; map<string, Pool> pools = 2; }
            message Resources { repeated Listener listeners = 1; }
            message Listener { string name = 1; repeated Filter filters = 2; }
            message Filter { string name = 1; }
            message Pool { repeated Filter filters = 1; }
            """;

    private static final String ROUTES = """
            syntax = "proto3";
            package lab;
            message Routes { repeated Routes hosts = 1; }
            """;

    @TempDir
    private Path folder;

    private CommandLineRun revtree;
    private Path root;
    private Path routes;

    @BeforeEach
    void writeFiles() {
        revtree = new CommandLineRun(folder);
        root = revtree.file("root.proto", ROOT);
        routes = revtree.file("routes.proto", ROUTES);
    }

    private CommandLineRun.Result run(String command, String... children) {
        List<String> arguments = new ArrayList<>(List.of(command.split(" ", -1)));
        arguments.addAll(List.of("--schema", root.toString(), routes.toString()));
        List.of(children).forEach(child -> arguments.add("--child=lab." + child));
        return revtree.run(arguments.toArray(String[]::new));
    }

    private CommandLineRun.Result init(String... children) {
        return run("init --root lab.Root", children);
    }

    @Test
    void aChildBelowAPlainFieldIsRefusedWithTheMissingOptions() {
        init("Resources.listeners=name").fails(1, "lab.Resources.listeners", "add --child lab.Root.resources\n");
        init("Listener.filters").fails(1, "add --child lab.Root.resources --child lab.Resources.listeners[=KEY]\n");
        init("Root.resources", "Resources.listeners=name", "Listener.filters").commit();
    }

    @Test
    void twoKeysForOneFieldAreRefused() {
        init("Root.resources", "Resources.listeners=name", "Resources.listeners")
                .fails(2, "two keys");
    }

    @Test
    void aChildThatNoChildrenCanLeadToIsNotReachable() {
        init("Routes.hosts").fails(1, "lab.Routes.hosts", "not reachable from the root");
        init("Pool.filters=name").fails(1, "lab.Pool.filters", "not reachable from the root");
    }

    @Test
    void aNewerSchemaRefusesOnlyWhatTheTreeDoesNotDeclareAlready() {
        FileDescriptorSet files = new SchemaSources(new Protoc(Map.of())).read(List.of(root), List.of());
        Schema idle = Schema.builder(files, "lab.Root")
                .child("lab.Resources.listeners", "name")
                .build();
        try (KvStore store = KvStores.open("rocksdb:" + revtree.store())) {
            ConfigRoot.builder(store, idle)
                    .create(DynamicMessage.getDefaultInstance(idle.root()))
                    .close();
        }
        revtree.run("set", "/", "resources={\"listeners\": [{\"name\": \"a\"}]}")
                .commit();
        run("schema", "Listener.filters").fails(1, "lab.Listener.filters", "no effect");
        run("schema", "Resources.listeners=name").succeeds();
    }
}
