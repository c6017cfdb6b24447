package io.revtree.cli.admin.schema;

import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.DynamicMessage;
import io.revtree.CommitId;
import io.revtree.ConfigRoot;
import io.revtree.Schema;
import io.revtree.cli.advice.AdviceLines;
import io.revtree.cli.command.Author;
import io.revtree.cli.command.StoreCommand;
import io.revtree.cli.proto.ChildDeclaration;
import io.revtree.cli.proto.Protoc;
import io.revtree.cli.proto.SchemaSources;
import io.revtree.cli.terminal.Output;
import io.revtree.service.advice.SchemaRisks;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code init} command, which creates an empty tree with a schema. */
@Command(
        name = "init",
        description = {
            "Create an empty tree with a schema.",
            "The command prints the id of the tree's first commit.",
            "The store keeps the schema, so no other command needs the files. An Any can hold any message of the files."
                    + " Fields are made children by annotations of revtree/options.proto, or by --child."
        },
        footer = {
            "",
            "Examples:",
            "  revtree init --schema network.proto --root access.Network",
            "  revtree init --include protos --schema protos/a/b.proto --root a.Root --child a.Root.items=id",
            "  revtree init --schema gateway.proto --root a.Gateway --deep-merge --merge-key a.Host.routes=name",
            "  revtree init --schema lab.proto --root a.Lab --rules --refers-to a.Port.profile=/profiles",
            "  revtree init --schema lab.proto --root a.Lab --secret a.User.password --seal-with lab.key"
        })
public final class InitCommand extends StoreCommand {

    @Option(
            names = "--schema",
            required = true,
            arity = "1..*",
            paramLabel = "FILE",
            description =
                    "The schema's files: .proto sources, or a FileDescriptorSet under any other ending. Their order does not matter.")
    private List<Path> files = List.of();

    @Option(
            names = "--root",
            required = true,
            paramLabel = "MESSAGE",
            description = "The root's message, with its package.")
    private String root = "";

    @Option(
            names = "--child",
            paramLabel = "FIELD[=KEY]",
            description =
                    "Make a field a child: pkg.Message.field=key, with commas between several keys. Without a key, it is a"
                            + " single child or a list.")
    private List<String> children = List.of();

    @Option(
            names = "--include",
            paramLabel = "DIR",
            description =
                    "The folder in which imports of .proto files are searched; by default the folder of each file.")
    private List<Path> includes = List.of();

    @Option(
            names = {"-m", "--message"},
            paramLabel = "TEXT",
            description = "The message of the commit.")
    private String message = "init";

    @Option(
            names = "--compress",
            description =
                    "Compress each object with zstd if that makes it smaller. Can be changed by revtree compress.")
    private boolean compress;

    @Mixin
    private MergeOptions merging = new MergeOptions();

    @Mixin
    private RuleOptions rules = new RuleOptions();

    @Mixin
    private LayerOptions layers = new LayerOptions();

    @Mixin
    private SecretOptions secrets = new SecretOptions();

    @Mixin
    private Author author = new Author();

    @Override
    protected void run(Output out) {
        List<ChildDeclaration> declared = ChildDeclaration.parse(children);
        merging.check();
        rules.check();
        layers.check();
        secrets.check();
        String url = store().url();
        Protoc protoc = new Protoc(terminal().environment());
        FileDescriptorSet set = new SchemaSources(protoc).read(files, includes);
        Schema.Builder builder = Schema.builder(set, root).anyTypes(set);
        declared.forEach(child -> builder.child(child.field(), child.key().toArray(String[]::new)));
        merging.addTo(builder);
        rules.addTo(builder);
        layers.addTo(builder);
        secrets.addTo(builder, set);
        Schema schema = builder.build();
        declared.forEach(child -> child.checkEffect(schema));
        secrets.checkKeyOf(schema);
        try (KvStore store = KvStores.open(url);
                ConfigRoot tree = ConfigRoot.builder(store, schema)
                        .follow(false)
                        .branch(branch())
                        .author(author.name(terminal()))
                        .message(message)
                        .compress(compress)
                        .create(DynamicMessage.getDefaultInstance(schema.root()))) {
            CommitId first = tree.head().commit().id();
            AdviceLines advice = new AdviceLines(terminal(), this::onBranch);
            advice.print(SchemaRisks.idleKeys(null, schema));
            advice.print(rules.isOff() ? List.of() : SchemaRisks.idleRules(null, schema));
            advice.print(SchemaRisks.sensitiveFields(null, schema, secrets.plainFields()));
            landed("the tree was created with commit " + first);
            out.line(first.toString());
        }
    }
}
