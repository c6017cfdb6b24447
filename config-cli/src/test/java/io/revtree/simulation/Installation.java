package io.revtree.simulation;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.Value;
import io.revtree.ConfigRoot;
import io.revtree.FieldPath;
import io.revtree.Keyring;
import io.revtree.Maintenance;
import io.revtree.Migration;
import io.revtree.Region;
import io.revtree.Retention;
import io.revtree.Schema;
import io.revtree.cli.proto.Protoc;
import io.revtree.cli.proto.SchemaSources;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.proto.json.SealedText;
import io.revtree.reconciler.Driver;
import io.revtree.reconciler.Reconciler;
import io.revtree.service.Proposals;
import io.revtree.service.TreeService;
import io.revtree.service.access.Access;
import io.revtree.service.access.Audit;
import io.revtree.service.access.Identity;
import io.revtree.service.access.Permit;
import io.revtree.service.agent.AgentService;
import io.revtree.service.notify.EventKind;
import io.revtree.service.notify.EventReceiver;
import io.revtree.service.notify.Notifier;
import io.revtree.service.root.RootService;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The product as the simulation runs it: a store, a service with rights and a key, and the reconciler {@link #PUSH}. */
final class Installation implements AutoCloseable {
    static final String MAIN = "main";
    static final String PUSH = "push";

    private static final FileDescriptorSet FILES = compile();

    final User.Policy policy;

    private final Clock clock;
    private final Driver<Message> driver;
    private final Map<String, String> plainBySealed = new HashMap<>();
    private Keyring keyring;
    private KvStore store = KvStores.open("memory:");
    private ConfigRoot root;
    private RootService service;
    private Access access;
    private Reconciler reconciler;
    private UnaryOperator<Reconciler.Builder<Message>> options = push -> push;
    private AgentService agents;
    private @Nullable Notifier notifier;
    private RecordingReceiver receiver = new RecordingReceiver();
    private List<String> earlierEvents = List.of();

    Installation(Path keyFile, Clock clock, Driver<Message> driver, Set<Action> actions) {
        this.clock = clock;
        this.driver = driver;
        policy = new User.Policy(actions.contains(Action.EDIT_PROTECTED_HEIR));
        keyring = Keyring.generate(keyFile);
        Schema.Builder types =
                Schema.builder(FILES, "Net").rules().secret("Dev.pw").sealWith(keyring.publicKey());
        if (actions.contains(Action.SET_INHERITED) || policy.protectsDevice()) {
            types.refersTo("Dev.prof", "/profs")
                    .inherits("Dev", "prof", "..")
                    .secret("Site.pwd")
                    .secret("Dev.pwd");
        }
        Schema schema = (actions.contains(Action.SET_IDENTITY) ? types : types.unique("Dev.ip")).build();
        String empty = """
                {"sites": [{"name": "a"}, {"name": "b"}], "profs": [{"name": "core", "mtu": "1500"}, {"name": "edge", "mtu": "1500"}]}""";
        if (actions.contains(Action.REVIEW_TOGETHER)) {
            empty = empty.replace("}]}", "}, {\"name\": \"of-a\"}, {\"name\": \"of-b\"}]}");
        }
        ConfigRoot.builder(store, schema)
                .clock(clock)
                .compress(false)
                .create(new JsonCodec(schema.root()).read(empty, schema.root()))
                .close();
        start();
    }

    private static FileDescriptorSet compile() {
        return new SchemaSources(new Protoc(Map.of()))
                .read(
                        List.of(Path.of(URI.create(String.valueOf(Installation.class.getResource("net.proto"))))),
                        List.of());
    }

    private void start() {
        root = ConfigRoot.builder(store).clock(clock).keyring(keyring).load();
        service = new RootService(root, false);
        access = new Access(root, () -> policy, caller -> caller);
        reconciler = options.apply(push()).start(driver);
        agents = new AgentService(root, service.codec());
        if (notifier != null) {
            startNotifications();
        }
    }

    /** Returns the proposals as a token with the role write sees them. */
    Proposals proposalsOf(String token) {
        return service.as(access.permit(new Identity(token, Identity.Ceiling.WRITE), Audit.NONE))
                .proposals();
    }

    void startNotifications() {
        receiver = new RecordingReceiver();
        earlierEvents = storedEvents();
        notifier = new Notifier(
                root, List.of(new EventReceiver("all", EnumSet.allOf(EventKind.class), Region.ALL, receiver)));
        notifier.start();
    }

    /** Returns the types and links of the events that the store has records of. */
    private List<String> storedEvents() {
        return Stream.of(
                        root.refresh().log().map(commit -> "commit https://page/commit/" + commit.id()),
                        root.confirmations().takenBack().stream()
                                .map(each -> "rollback https://page/commit/" + each.commit()),
                        Bridge.CORE.proposalRecords(root).list().stream()
                                .filter(each -> !Bridge.CORE
                                        .proposalRecords(root)
                                        .comments()
                                        .on(each)
                                        .isEmpty())
                                .map(each -> "comment https://page/proposals/" + each.getId()),
                        Bridge.CORE.proposalRecords(root).list().stream()
                                .map(each -> "proposal.opened https://page/proposals/" + each.getId()))
                .flatMap(each -> each)
                .toList();
    }

    void checkNotifications() {
        if (notifier == null) {
            return;
        }
        List<String> missing = new ArrayList<>(storedEvents());
        missing.removeAll(earlierEvents);
        missing.removeAll(receiver.lines("type", "link"));
        Promise.EVENTS_ARRIVE.check(missing.isEmpty(), "these events are missing:", missing);
        Promise.EVENTS_ARRIVE.check(
                Set.copyOf(receiver.attempts).size() == receiver.attempts.size(),
                "an id is repeated:",
                receiver.events);
        Promise.SECRETS_ARE_KEPT.check(!User.hasPassword(receiver.events.toString()), "an event has a password");
    }

    void restartReconciler(UnaryOperator<Reconciler.Builder<Message>> options) {
        this.options = options;
        reconciler.close();
        reconciler = options.apply(push()).start(driver);
    }

    private Reconciler.Builder<Message> push() {
        return Reconciler.builder(root, PUSH, "/sites/*/devs/*", Message.class)
                .backoff(Duration.ofSeconds(1), Duration.ofSeconds(1))
                .allowMassRemoval(true)
                .collectGarbage(false);
    }

    ConfigRoot root() {
        return root;
    }

    TreeService as(User user) {
        return service.as(permit(user));
    }

    Permit permit(User user) {
        return access.permit(user.identity(), Audit.NONE);
    }

    AgentService agents() {
        return agents;
    }

    /** Returns the values of a revision as they are stored, with sealed secrets. */
    Values stored(String revision) {
        return Values.ofTree(root.at(revision).getDeep("/"));
    }

    /** Returns the values of a revision with plain secrets. */
    Values plain(String revision) {
        return stored(revision)
                .mapped((cell, value) -> !SealedText.isSealed(value)
                        ? value
                        : plainBySealed.computeIfAbsent(
                                value,
                                absent -> Values.text(
                                        root.at(revision).reveal(cell.path(), Message.class), cell.field())));
    }

    /** Returns the fields that migrations have removed from a revision. */
    List<String> removedFields(String revision) {
        Descriptor type = root.at(revision).schema().typesOf("/sites/*/devs/*").get(0);
        return Cell.REMOVABLE_FIELDS.stream()
                .filter(field -> type.findFieldByName(field) == null)
                .toList();
    }

    /** Returns the plain value of a sealed text that no commit needs to have, such as that of a dry run. See "Sealed texts" in docs/format.md. */
    String reveal(String revision, Cell cell, String text) {
        ByteArrayOutputStream context = new ByteArrayOutputStream();
        writeText(context, "revtree secret 1");
        Descriptor type = root.at(revision).schema().root();
        String[] steps = (cell.path().substring(1) + "/" + cell.field()).split("/", -1);
        for (int i = 0; i < steps.length; i += 2) {
            FieldDescriptor field = type.findFieldByName(steps[i]);
            context.write(1);
            context.write(field.getNumber());
            if (field.isRepeated()) {
                context.write(2);
                writeText(context, steps[i + 1]);
                type = field.getMessageType();
            } else if (field.getType() == FieldDescriptor.Type.MESSAGE) {
                context.write(1);
                context.write(Value.STRING_VALUE_FIELD_NUMBER);
            }
        }
        String[] parts = text.substring(SealedText.PREFIX.length()).split(":", -1);
        ByteString plain = Objects.requireNonNull(keyring.find(parts[0]))
                .decrypt(Base64.getUrlDecoder().decode(parts[3]), context.toByteArray());
        Promise.SECRETS_ARE_KEPT.check(plain != null, cell, "cannot be revealed:", text);
        return Objects.requireNonNull(plain).toStringUtf8();
    }

    /** All keys, and the numbers of all fields on the way to a secret, are short enough for varints of one byte. */
    private static void writeText(ByteArrayOutputStream out, String text) {
        out.write(text.length());
        out.writeBytes(text.getBytes(StandardCharsets.US_ASCII));
    }

    /** Returns the plain values of the sealed texts in fields without the mark. */
    Map<Cell, String> unmarkedSecrets(String branch) {
        Set<String> marked = root.at(branch).schema().secretFields();
        Map<Cell, String> sealed = new TreeMap<>(stored(branch).changesTo(plain(branch)));
        sealed.keySet().removeIf(cell -> marked.contains("Dev." + cell.field()));
        return sealed;
    }

    /** Returns the text that a team writes into a file for a secret. */
    String seal(User team, Cell cell, String value) {
        String text =
                as(team).head(MAIN).seal(cell.path(), FieldPath.parse(cell.field()), ByteString.copyFromUtf8(value));
        plainBySealed.put(text, value);
        return text;
    }

    /** Changes the schema of a branch from another process, as the command line does. */
    void changeSchema(String branch, Function<Schema, Schema.Builder> change) {
        Schema next = change.apply(root.at(branch).schema()).build();
        try (ConfigRoot other = program(branch, next)) {
            other.upgradeSchema("change the schema");
        }
    }

    /** Opens a branch as another process with a schema of its own. */
    ConfigRoot program(String branch, Schema schema) {
        return ConfigRoot.builder(store, schema)
                .clock(clock)
                .branch(branch)
                .keyring(keyring)
                .load();
    }

    /** Migrates a branch from another process. */
    void migrate(String branch, Migration migration, boolean hasKey) {
        var settings = ConfigRoot.builder(store).clock(clock).branch(branch);
        try (ConfigRoot other = (hasKey ? settings.keyring(keyring) : settings).load()) {
            other.migrate(migration);
        }
    }

    /** Starts and stops a program that has a named migration. */
    void startWith(String branch, Migration migration) {
        ConfigRoot.builder(store)
                .clock(clock)
                .branch(branch)
                .migration(migration)
                .load()
                .close();
    }

    void rekey() {
        keyring = keyring.withNewKey();
        changeSchema(MAIN, schema -> schema.toBuilder().sealWith(keyring.publicKey()));
    }

    void prune(int kept) {
        checkSecrets();
        root.prune(Retention.lastCommits(kept).grace(Duration.ZERO));
        root.collectGarbage();
    }

    KvStore backup() {
        KvStore copy = KvStores.open("memory:");
        Maintenance.copy(store, copy, progress -> {});
        return copy;
    }

    /** Stops all programs, and starts them on a backup. */
    void restore(KvStore backup) {
        checkSecrets();
        close();
        store = backup;
        start();
    }

    void checkSecrets() {
        try (Stream<BlobId> ids = store.scanBlobs()) {
            store.readBlobs(ids.toList())
                    .forEach((id, bytes) -> Promise.SECRETS_ARE_KEPT.check(
                            !User.hasPassword(new String(bytes, StandardCharsets.ISO_8859_1)),
                            "a plain password is in the object",
                            id));
        }
    }

    @Override
    public void close() {
        if (notifier != null) {
            notifier.close();
        }
        agents.close();
        reconciler.close();
        root.close();
        store.close();
    }
}
