package io.revtree.server;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import com.google.protobuf.TextFormat.ParseException;
import io.revtree.CommitOptions;
import io.revtree.ConfigRoot;
import io.revtree.Schema;
import io.revtree.reconciler.PermanentFailure;
import io.revtree.reconciler.Reconciler;
import io.revtree.status.ReconcilerStatus;
import io.revtree.store.KvStore;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.openqa.selenium.support.ui.FluentWait;

/** Hosts in sites. Every tenth has the role core, from which it inherits another firmware. Their reconciler refuses a VLAN above 4000. */
final class SiteFleet {
    static final String HOSTS = "/sites/*/hosts/*";

    private static final List<String> SITES =
            List.of("aachen", "bologna", "cordoba", "dijon", "espoo", "faro", "gyor", "haarlem", "ioannina");

    private static final String PROTO = """
            name: "sites.proto" syntax: "proto2"
            message_type { name: "Company"
              field { name: "roles" number: 1 label: LABEL_REPEATED type_name: "Role" }
              field { name: "sites" number: 2 label: LABEL_REPEATED type_name: "Site" } }
            message_type { name: "Role"
              field { name: "name" number: 1 type: TYPE_STRING }
              field { name: "firmware" number: 3 type: TYPE_STRING } }
            message_type { name: "Site"
              field { name: "name" number: 1 type: TYPE_STRING }
              field { name: "hosts" number: 2 label: LABEL_REPEATED type_name: "Host" } }
            message_type { name: "Host"
              field { name: "name" number: 1 type: TYPE_STRING }
              field { name: "role" number: 2 type: TYPE_STRING }
              field { name: "firmware" number: 3 type: TYPE_STRING }
              field { name: "vlan" number: 4 type: TYPE_UINT32 } }
            """;

    private SiteFleet() {}

    static String path(int site, int host) {
        return "/sites/%s/hosts/%s".formatted(site(site), host(site, host));
    }

    private static String site(int index) {
        return SITES.get(index % SITES.size()) + (index < SITES.size() ? "" : "-" + index / SITES.size());
    }

    private static String host(int site, int index) {
        return "%.3s-%04d".formatted(site(site), index);
    }

    /** Creates a tree whose sites have given numbers of hosts. */
    static ConfigRoot create(KvStore store, int... hosts) {
        StringBuilder nodes =
                new StringBuilder("roles { name: 'core' firmware: '25.12' } roles { name: 'edge' firmware: '24.10' }");
        for (int site = 0; site < hosts.length; site++) {
            nodes.append("sites { name: '%s'".formatted(site(site)));
            for (int i = 1; i <= hosts[site]; i++) {
                nodes.append(
                        " hosts { name: '%s' role: '%s' }".formatted(host(site, i), i % 10 == 0 ? "core" : "edge"));
            }
            nodes.append("}");
        }
        try {
            FileDescriptor file =
                    FileDescriptor.buildFrom(TextFormat.parse(PROTO, FileDescriptorProto.class), new FileDescriptor[0]);
            Schema schema = Schema.builder(file.findMessageTypeByName("Company"))
                    .child("Company.roles", "name")
                    .child("Company.sites", "name")
                    .child("Site.hosts", "name")
                    .refersTo("Host.role", "/roles")
                    .inherits("Host", "role")
                    .build();
            DynamicMessage.Builder tree = DynamicMessage.newBuilder(schema.root());
            TextFormat.merge(nodes, tree);
            return ConfigRoot.builder(store, schema).author("Anna").create(tree.build());
        } catch (ParseException | DescriptorValidationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Starts the reconciler push, and waits until each host is applied or has failed. */
    static Reconciler start(ConfigRoot root) {
        return start(root, "push", HOSTS, builder -> builder);
    }

    static Reconciler start(
            ConfigRoot root, String name, String pattern, UnaryOperator<Reconciler.Builder<Message>> settings) {
        Reconciler started = settings.apply(Reconciler.builder(root, name, pattern, Message.class)
                        .concurrency(64)
                        .pauseAfterFailures(1_000))
                .start(target -> {
                    Message host = target.wanted();
                    if ((int) host.getField(host.getDescriptorForType().findFieldByName("vlan")) > 4000) {
                        throw new PermanentFailure("the switch has no such VLAN");
                    }
                });
        await(root, name, status -> status.instance() != null && status.due() == status.failing());
        return started;
    }

    /** Gives hosts a VLAN that the reconciler push refuses, and waits until they have failed. */
    static void fail(ConfigRoot root, String... hosts) {
        long before = root.reconcilers().status("push").failing();
        root.with(CommitOptions.standard().message("Move to VLAN 4010"))
                .transactVoid(edit -> List.of(hosts).forEach(host -> edit.setField(host, "vlan", 4010)));
        await(root, "push", status -> status.failing() == before + hosts.length);
    }

    static void await(ConfigRoot root, String name, Predicate<ReconcilerStatus> condition) {
        boolean _ = new FluentWait<>(root.reconcilers())
                .pollingEvery(Duration.ofMillis(50))
                .withTimeout(Duration.ofMinutes(5))
                .until(all -> condition.test(all.status(name)));
    }
}
