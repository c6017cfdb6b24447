package io.revtree;

import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.revtree.internal.proto.evolution.CombinedSchemas;
import io.revtree.internal.proto.evolution.SchemaChanges;
import io.revtree.internal.proto.evolution.SchemaCompatibility;
import io.revtree.internal.proto.option.OwnerOptions;
import io.revtree.internal.proto.schema.Declarations;
import io.revtree.internal.proto.schema.SensitiveFields;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.internal.proto.value.ValueTypes;
import io.revtree.internal.proto.wire.FieldRole;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.pattern.PathPattern;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The shape of a tree: the type of its root, the fields that are nodes of their own, and their keys. Immutable.
 *
 * <p>A schema comes from annotations in the protos ({@code revtree/options.proto}, {@code revtree/merge.proto},
 * {@code revtree/rules.proto}, or options with the same numbers and shapes), from code with a {@link Builder}, or from both.
 *
 * <p>{@link ConfigException} lists all faults when the schema is built. A key must be a field of the child, and
 * not a float, bytes, message, repeated or real-time field. A child must be a message, not a group, and not in a oneof
 * or a map.
 */
public final class Schema {

    private final TreeSchema tree;
    private final Declarations declarations;

    /** The files with more types for an Any; null for a stored schema, which has them among its own. */
    private final @Nullable FileDescriptorSet further;

    private Schema(TreeSchema tree, Declarations declarations, @Nullable FileDescriptorSet further) {
        this.tree = tree;
        this.declarations = declarations;
        this.further = further;
    }

    /** Returns a schema that was read from a store. */
    static Schema ofStored(TreeSchema stored) {
        return new Schema(stored, Declarations.NONE, null);
    }

    /**
     * Returns the schema that the annotations of a type declare. Reads return {@link DynamicMessage}s.
     *
     * @param root the type of the tree's root
     * @return the schema
     * @throws ConfigException if the annotations are wrong
     */
    public static Schema of(Descriptor root) {
        return builder(root).build();
    }

    /**
     * Returns the schema that the annotations of a message's type declare. Reads return messages of the generated
     * classes.
     *
     * @param prototype any message of the root's class
     * @return the schema
     * @throws ConfigException if the annotations are wrong
     */
    public static Schema of(Message prototype) {
        return builder(prototype).build();
    }

    /**
     * Returns the schema that the annotations in compiled proto files declare, for programs without generated classes.
     *
     * @param files as {@code protoc --include_imports --descriptor_set_out} writes them
     * @param root the full name of the root's message type
     * @return the schema
     * @throws ConfigException if the annotations are wrong
     */
    public static Schema of(FileDescriptorSet files, String root) {
        return builder(files, root).build();
    }

    private static Schema of(Message prototype, Declarations declarations, FileDescriptorSet further) {
        return new Schema(TreeSchema.compile(prototype, declarations, further), declarations, further);
    }

    /**
     * Returns a builder to declare nodes in code. Reads return {@link DynamicMessage}s.
     *
     * @param root the type of the tree's root
     * @return a new builder
     */
    public static Builder builder(Descriptor root) {
        return builder(DynamicMessage.getDefaultInstance(root));
    }

    /**
     * Returns a builder to declare nodes in code. Reads return messages of the generated classes.
     *
     * @param prototype any message of the root's class
     * @return a new builder
     */
    public static Builder builder(Message prototype) {
        return new Builder(prototype);
    }

    /**
     * Returns a builder to declare nodes in code, for programs without generated classes.
     *
     * @param files as {@code protoc --include_imports --descriptor_set_out} writes them
     * @param root the full name of the root's message type
     * @return a new builder
     */
    public static Builder builder(FileDescriptorSet files, String root) {
        return builder(TreeSchema.find(files, root));
    }

    /**
     * Returns the type of the tree's root.
     *
     * @return the message type
     */
    public Descriptor root() {
        return tree.root().descriptor();
    }

    /**
     * Returns the proto files as a store keeps them beside the tree. Declarations made in code are in them as
     * annotations.
     *
     * @return the files
     */
    public FileDescriptorSet files() {
        return tree.files();
    }

    /**
     * Returns the message types that an Any in the tree can hold besides those that the root's file imports and
     * protobuf's own.
     *
     * @return the types by their full names
     */
    public Map<String, Descriptor> anyTypes() {
        return tree.root().anyTypes();
    }

    /**
     * Returns a value at any depth of a node.
     *
     * @param node a message of a tree with this schema
     * @param field the place of the value
     * @return the value, which is unset if a field, entry or member on the way is absent
     * @throws InvalidPathException if a type has no such field, or a list has no such element
     */
    public FieldValue get(Message node, FieldPath field) {
        return NestedValue.of(ValueTypes.of(tree), node).at(field);
    }

    /**
     * Returns a node with another value at any depth. Absent messages and entries on the way are added, and an Any is packed again.
     *
     * @param <M> the class of the node
     * @param node a message of a tree with this schema
     * @param field the place of the value; {@code [+]} appends an element
     * @param value the value in the form of {@link FieldValue#value}, a generated enum, or for a Struct a text, number or bool. An
     *     unsigned field also takes its value as a {@code Long} (32 bits) or a {@code BigInteger} (64 bits). Null
     *     clears a field, and removes an entry or an element
     * @return the changed node
     * @throws InvalidPathException if a type has no such field, or a list has no such element
     * @throws TypeMismatchException if the value does not fit the place
     */
    @SuppressWarnings("unchecked") // a builder of a message builds messages of its class
    public <M extends Message> M with(M node, FieldPath field, @Nullable Object value) {
        return (M) NestedValue.of(ValueTypes.of(tree), node).toEdit(field).replacedBy(value);
    }

    /**
     * Returns the types of the nodes that a pattern can match.
     *
     * @param pattern a path with wildcards, as for {@link ConfigSnapshot#find(String)}
     * @return the types, those nearest to the root first
     * @throws NodeNotFoundException if the schema has nothing that matches; the message says what is near
     * @throws InvalidPathException if the pattern is malformed
     */
    public List<Descriptor> typesOf(String pattern) {
        return Tree.types(tree.root(), PathPattern.parse(pattern));
    }

    /**
     * Returns whether deep merges are on. The schema of a {@link ConfigSnapshot#schema snapshot} tells how the tree
     * merges; that of a program may differ.
     *
     * @return true if lists of messages merge by element, and an Any merges like a sub-message
     */
    public boolean isDeepMerge() {
        return tree.isDeepMerge();
    }

    /**
     * Returns the fields by which deep merges align the elements of lists.
     *
     * @return the name of each key by the full name of its list, sorted
     */
    public Map<String, String> mergeKeys() {
        return Collections.unmodifiableMap(tree.mergeKeys());
    }

    /**
     * Returns whether rules are on. The schema of a {@link ConfigSnapshot#schema snapshot} tells whether the tree has
     * rules; that of a program may differ.
     *
     * @return true if every commit must satisfy the rules on values, the references and the unique fields
     */
    public boolean hasRules() {
        return tree.hasRules();
    }

    /**
     * Returns the fields whose values must be keys of a container.
     *
     * @return the path of each container as it was written, by the full name of the field, sorted
     */
    public Map<String, String> references() {
        return Collections.unmodifiableMap(tree.references());
    }

    /**
     * Returns the fields whose values differ among the children of one container.
     *
     * @return the full names, sorted
     */
    public Set<String> uniqueFields() {
        return Collections.unmodifiableSet(tree.uniqueFields());
    }

    /**
     * Returns the layers from which nodes inherit values.
     *
     * @return the layers as {@link Builder#inherits} takes them, by the full name of each message that has some, sorted
     */
    public Map<String, List<String>> layers() {
        return tree.inheritance().layers();
    }

    /**
     * Returns the fields that are marked as secrets. The schema of a {@link ConfigSnapshot#schema snapshot} tells those of
     * the tree; that of a program may differ.
     *
     * @return the full names, sorted; a message field stands for all strings and bytes below it, except the keys of maps,
     *     the URL of an Any and a FieldMask
     */
    public Set<String> secretFields() {
        return tree.secretFields();
    }

    /**
     * Returns whether a field is marked as a secret. A field below a marked message field is not marked itself.
     *
     * @param field a field of this schema
     * @return true if {@link #secretFields} has its full name
     */
    public boolean isSecret(FieldDescriptor field) {
        return tree.secretFields().contains(field.getFullName());
    }

    /**
     * Returns the fields that are not secrets, although {@link Builder#markedSecrets annotations} call them sensitive.
     *
     * @return by the full name of each field, sorted, the reason why it cannot be a secret; an empty text if it can
     */
    public Map<String, String> plainSensitiveFields() {
        return Collections.unmodifiableMap(SensitiveFields.plainIn(tree));
    }

    /**
     * Returns the key that seals the secrets.
     *
     * @return the public key; null if the schema has none
     */
    public @Nullable String sealingKey() {
        return tree.sealingKey();
    }

    /**
     * Returns a builder with all that this schema declares, to change the options of the tree's owner.
     *
     * @return a new builder
     */
    public Builder toBuilder() {
        if (further == null) {
            return builder(files(), toString()).anyTypes(files());
        }
        Builder builder = new Builder(tree.root().defaultInstance()).anyTypes(further);
        builder.children.putAll(declarations.children());
        builder.roles.putAll(declarations.roles());
        builder.merges.putAll(declarations.merges());
        builder.options = declarations.options();
        builder.marksSensitive = declarations.marksSensitive();
        builder.replacesKey = declarations.replacesKey();
        return builder;
    }

    /**
     * Returns what another version of this schema changes, for people: one line for each field, message and enum value
     * that is added ({@code +}), removed ({@code -}), renamed or otherwise changed ({@code ~}), also in its options.
     * Deep merges, merge keys, references, unique fields, secrets and the switch of rules change only where the other version
     * states them, and a key only by {@link Builder#sealWith}. Rules on values are shown as they are written. A line ends with a warning if
     * it {@linkplain SchemaChange#weakens weakens} a rule or a secret.
     *
     * @param newer the other version
     * @return the lines; empty if nothing changes
     */
    public List<String> changesTo(Schema newer) {
        return SchemaChanges.between(tree, CombinedSchemas.upgraded(tree, newer.tree)).stream()
                .map(SchemaChange::toString)
                .toList();
    }

    /**
     * Returns the schema that a tree with this one has after {@link ConfigBranch#upgradeSchema}.
     *
     * @param newer the schema of the upgrade
     * @return that schema, with the owner's options that it does not state and the types for an Any that it lacks
     * @throws SchemaMismatchException as {@link #checkReplaces} does
     */
    public Schema upgradedTo(Schema newer) {
        newer.checkReplaces(this);
        return ofStored(CombinedSchemas.upgraded(tree, newer.tree));
    }

    /**
     * Checks that this schema can replace another one in a tree, as {@link ConfigBranch#upgradeSchema} does. Names can
     * differ.
     *
     * @param older the schema of the tree
     * @throws SchemaMismatchException if this schema contradicts the other one, gives one of its names another number,
     *     or lacks something, with a list of all
     */
    public void checkReplaces(Schema older) {
        SchemaCompatibility.checkReplaces(tree, older.tree);
    }

    /**
     * Returns this schema for reads with the prototype's class; throws {@link SchemaMismatchException} if that has
     * another type.
     */
    Schema readAs(Message prototype) {
        if (!tree.root().accepts(prototype)) {
            throw new SchemaMismatchException("the schema is of " + this + ", the message of "
                    + prototype.getDescriptorForType().getFullName() + "; give a message of the schema's type");
        }
        return of(prototype, declarations, further == null ? tree.files() : further);
    }

    /** Returns the compiled schema. */
    TreeSchema tree() {
        return tree;
    }

    /** Returns the full name of the root's type. */
    @Override
    public String toString() {
        return tree.root().fullName();
    }

    /**
     * Builder that declares in code what annotations can declare, and overrides existing annotations. Fields and
     * messages are named by their full proto names, {@code pkg.Message.field} and {@code pkg.Message}. Not thread-safe.
     */
    public static final class Builder {

        private final Message prototype;
        private final Map<String, List<String>> children = new HashMap<>();
        private final Map<String, FieldRole> roles = new HashMap<>();
        private final Map<String, MergePolicy> merges = new HashMap<>();
        private OwnerOptions options = OwnerOptions.NONE;
        private boolean marksSensitive;
        private boolean replacesKey;
        private FileDescriptorSet further = FileDescriptorSet.getDefaultInstance();

        private Builder(Message prototype) {
            this.prototype = prototype;
        }

        /**
         * Makes a field a single child, or a repeated field a container of children.
         *
         * @param field the full name of the field
         * @param key the fields of the children that form their key, in order; none for a container without keys
         * @return this builder
         */
        public Builder child(String field, String... key) {
            children.put(field, List.of(key));
            return this;
        }

        /**
         * Declares the children of an older version of the schema, with their keys, where neither the files nor this
         * builder declare them.
         *
         * @param older the older version
         * @return this builder
         */
        public Builder childrenOf(Schema older) {
            older.tree.childrenFor(prototype.getDescriptorForType()).children().forEach(children::putIfAbsent);
            return this;
        }

        /**
         * Makes a field read-only: {@link ConfigEditor#strict strict} edits cannot change it.
         *
         * @param field the full name of the field
         * @return this builder
         */
        public Builder readOnly(String field) {
            roles.put(field, FieldRole.READ_ONLY);
            return this;
        }

        /**
         * Makes a field real-time: it is never stored.
         *
         * @param field the full name of the field
         * @return this builder
         */
        public Builder realTime(String field) {
            roles.put(field, FieldRole.REAL_TIME);
            return this;
        }

        /**
         * Makes a field an ordinary one, which is stored and can be edited, whatever its annotation says.
         *
         * @param field the full name of the field
         * @return this builder
         */
        public Builder config(String field) {
            roles.put(field, FieldRole.OWN);
            return this;
        }

        /**
         * Sets how concurrent changes of nodes of one type are merged.
         *
         * @param message the full name of the message type; for deep merges, also of one that only an Any holds
         * @param policy the policy
         * @return this builder
         */
        public Builder merge(String message, MergePolicy policy) {
            merges.put(message, policy);
            return this;
        }

        /**
         * Switches deep merges on: lists of messages merge by element, and an Any merges like a sub-message. A tree gets
         * this setting when it is created, or by {@link ConfigBranch#upgradeSchema}. It needs format version 2.
         *
         * @return this builder
         */
        public Builder deepMerge() {
            return deepMerge(true);
        }

        /**
         * Switches deep merges on or off. A schema that says neither leaves them as the tree has them.
         *
         * @param isOn false to switch them off, whatever the annotation and the tree say
         * @return this builder
         */
        public Builder deepMerge(boolean isOn) {
            options = options.withDeepMerge(prototype.getDescriptorForType().getFullName(), isOn);
            return this;
        }

        /**
         * Names the field by which deep merges align the elements of a list. It does not switch deep merges on.
         *
         * @param field the full name of a list of messages, also in a type that only an Any holds
         * @param key the name of a field of the elements; empty to remove the key that the annotation or the tree has
         * @return this builder
         */
        public Builder mergeKey(String field, String key) {
            options = options.withMergeKey(field, key);
            return this;
        }

        /**
         * Switches rules on: every commit must satisfy the annotations of protovalidate, the references and the unique
         * fields. A tree gets this setting when it is created, or by {@link ConfigBranch#upgradeSchema}. It needs format
         * version 2, and every writer needs the artifact {@code config-rules}.
         *
         * @return this builder
         */
        public Builder rules() {
            return rules(true);
        }

        /**
         * Switches rules on or off. A schema that says neither leaves the switch as the tree has it.
         *
         * @param isOn false to switch all rules off and to remove references and unique fields, whatever the annotations
         *     and the tree say
         * @return this builder
         */
        public Builder rules(boolean isOn) {
            options = options.withRules(prototype.getDescriptorForType().getFullName(), isOn);
            return this;
        }

        /**
         * Requires that the values of a field are keys of a container. It switches {@link #rules() rules} on.
         *
         * @param field the full name of a field with strings, integers or enums: one, a list or the values of a map
         * @param container the path of a container with keys, absolute or relative to the node, such as
         *     {@code ../../vlans}; empty to remove the rule that the annotation or the tree has
         * @return this builder
         */
        public Builder refersTo(String field, String container) {
            options = options.withReference(field, container);
            return this;
        }

        /**
         * Requires that no two children of one container have the same value in a field, unless it is unset. It switches
         * {@link #rules() rules} on.
         *
         * @param field the full name of a scalar field
         * @return this builder
         */
        public Builder unique(String field) {
            return unique(field, true);
        }

        /**
         * Makes a field {@link #unique(String) unique} or not. A schema that says neither leaves it as the tree has it.
         *
         * @param field the full name of a scalar field
         * @param isUnique false to remove the rule that the annotation or the tree has
         * @return this builder
         */
        public Builder unique(String field, boolean isUnique) {
            options = options.withUnique(field, isUnique);
            return this;
        }

        /**
         * Lets the nodes of a type inherit the values of other nodes, which {@link ConfigSnapshot#effective} shows. A tree gets this setting
         * when it is created, or by {@link ConfigBranch#upgradeSchema}; both refuse fields that have one name and do not fit together.
         *
         * @param message the full name of a type of node
         * @param layers weakest first: the path of a node, the name of a field that {@linkplain #refersTo refers to} one node or
         *     several, or {@code ..} for the node above; none to end the inheritance that the annotation or the tree has
         * @return this builder
         */
        public Builder inherits(String message, String... layers) {
            options = options.withLayers(message, String.join(",", layers));
            return this;
        }

        /**
         * Sets how a type of node combines the values of its {@linkplain #inherits layers}. Lists never merge.
         *
         * @param message the full name of a type with layers
         * @param isDeep true to merge sub-messages, maps and Structs; false to take all of a field from the strongest layer that sets it
         * @return this builder
         */
        public Builder inheritDeep(String message, boolean isDeep) {
            options = options.withInheritDeep(message, isDeep);
            return this;
        }

        /**
         * Makes a field a secret: its values are sealed before they enter the tree. A tree gets the mark when it is created,
         * or by {@link ConfigBranch#upgradeSchema}. It needs format version 2 and {@link #sealWith a key}.
         *
         * @param field the full name of a field with strings, bytes or messages, also in a type that only an Any holds
         * @return this builder
         */
        public Builder secret(String field) {
            return secret(field, true);
        }

        /**
         * Makes a field a {@link #secret(String) secret} or not. A schema that says neither leaves it as the tree has it.
         *
         * @param field the full name of the field
         * @param isSecret false to remove the mark that the annotation or the tree has; sealed texts stay as they are
         * @return this builder
         */
        public Builder secret(String field, boolean isSecret) {
            options = options.withSecret(field, isSecret);
            return this;
        }

        /**
         * Makes {@link #secret(String) secrets} of the fields with {@code debug_redact}, {@code udpa.annotations.sensitive}
         * or {@code xds.annotations.v3.sensitive}, unless the files or this builder say otherwise for a field.
         * {@link Schema#plainSensitiveFields} names those that cannot be secrets.
         *
         * @return this builder
         */
        public Builder markedSecrets() {
            marksSensitive = true;
            return this;
        }

        /**
         * Sets the key that seals the secrets. A tree gets it when it is created, or by {@link ConfigBranch#upgradeSchema},
         * which seals all values anew if the tree has another key.
         *
         * @param publicKey the public key of a keyring; empty to remove the key of a tree without secrets
         * @return this builder
         */
        public Builder sealWith(String publicKey) {
            defaultSealingKey(publicKey);
            replacesKey = true;
            return this;
        }

        /**
         * Sets the key for a tree that has none, as the annotation {@code sealing_key} does. Unlike with {@link #sealWith},
         * an upgrade of the schema keeps the key of the tree, which may be newer.
         *
         * @param publicKey the public key of a keyring
         * @return this builder
         */
        public Builder defaultSealingKey(String publicKey) {
            options = options.withSealingKey(prototype.getDescriptorForType().getFullName(), publicKey);
            replacesKey = false;
            return this;
        }

        /**
         * Adds proto files that the root's file does not import, so that JSON can show and set their messages in an
         * Any. They are stored with the schema.
         *
         * @param files as {@code protoc --include_imports --descriptor_set_out} writes them; those that the root's file
         *     imports may be among them
         * @return this builder
         */
        public Builder anyTypes(FileDescriptorSet files) {
            further = files;
            return this;
        }

        /**
         * Compiles the schema.
         *
         * @return the schema
         * @throws ConfigException if it has faults, with a list of all
         */
        public Schema build() {
            return Schema.of(
                    prototype,
                    new Declarations(children, roles, merges, options, marksSensitive, replacesKey),
                    further);
        }
    }
}
