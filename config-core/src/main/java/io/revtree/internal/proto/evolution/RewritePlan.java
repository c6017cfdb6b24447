package io.revtree.internal.proto.evolution;

import com.google.protobuf.Any;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.proto.evolution.FieldPairing.Link;
import io.revtree.internal.proto.evolution.FieldPairing.Versions;
import io.revtree.internal.proto.option.SchemaTypes;
import io.revtree.internal.proto.option.SecretMarks;
import io.revtree.internal.proto.rewrite.MigrationProtos.Holder;
import io.revtree.internal.proto.rewrite.MigrationProtos.Packed;
import io.revtree.internal.proto.rewrite.MigrationProtos.Rewrite;
import io.revtree.internal.proto.rewrite.MigrationProtos.Step;
import io.revtree.internal.proto.rewrite.MigrationProtos.Type;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.proto.schema.TreeSchema;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Compiles a {@link FieldPairing} into the rewrite that a migration stores, and refuses the changes that no rewrite can make. Used once.
 */
final class RewritePlan {

    static final String RECIPES = " See \"Another key or container\" in docs/reference/migrations.md";

    private final TreeSchema older;
    private final TreeSchema newer;
    private final FieldPairing pairing;
    private final Map<Link, Step> steps = new LinkedHashMap<>();
    private final Set<String> problems = new LinkedHashSet<>();

    /** @param mappings the new spellings of values, by the older field, or by the path that a move names */
    RewritePlan(
            TreeSchema older,
            TreeSchema newer,
            FieldPairing pairing,
            Map<List<FieldDescriptor>, Map<String, String>> mappings) {
        this.older = older;
        this.newer = newer;
        this.pairing = pairing;
        // The entry of a map goes by the name of its field.
        Map<Descriptor, FieldDescriptor> maps = new HashMap<>();
        pairing.allLinks()
                .map(Link::source)
                .filter(FieldDescriptor::isMapField)
                .forEach(map -> maps.put(map.getMessageType(), map));
        pairing.allLinks().forEach(link -> {
            FieldDescriptor field = link.source();
            FieldDescriptor named = maps.getOrDefault(field.getContainingType(), field);
            boolean isMappable =
                    (!field.isMapField() || link.isThroughJson()) && (named == field || field.getNumber() == 2);
            Step step = isStored(link) && (link.isThroughJson() || checkKinds(link))
                    ? StepPlan.of(
                            link,
                            named.getFullName(),
                            isMappable
                                    ? mappings.getOrDefault(
                                            link.from(), mappings.getOrDefault(List.of(named), Map.of()))
                                    : Map.of())
                    : null;
            if (step != null) {
                steps.put(link, step.toBuilder().setKept(keptOnTheWay(link)).build());
            }
        });
        checkNodes(older.root(), newer.root(), new HashSet<>());
        refuse();
    }

    private int keptOnTheWay(Link link) {
        return (int) link.from().subList(0, link.from().size() - 1).stream()
                .takeWhile(field -> !pairing.successorsOf(field).isEmpty())
                .count();
    }

    private boolean isStored(Link link) {
        return link.from().stream().noneMatch(older.types::isRealTime);
    }

    private boolean checkKinds(Link link) {
        FieldDescriptor from = link.source();
        FieldDescriptor to = link.target();
        boolean fits = from.isMapField() == to.isMapField()
                && SecretMarks.isAny(from) == SecretMarks.isAny(to)
                && (from.getType() == to.getType() || !(SchemaTypes.isMessage(from) || SchemaTypes.isMessage(to)));
        if (!fits) {
            problems.add(from.getFullName() + " is " + kind(from) + ", and " + to.getFullName() + " is " + kind(to)
                    + "; name a field for its values with --move, or give the new field an unused number and --drop the old one"
                    + " (in Java: move, drop)");
        }
        return fits;
    }

    private static String kind(FieldDescriptor field) {
        if (field.isMapField() || SecretMarks.isAny(field)) {
            return field.isMapField() ? "a map" : "an Any";
        }
        return field.getType() == FieldDescriptor.Type.GROUP
                ? "a group"
                : SchemaTypes.isMessage(field) ? "a message" : "a scalar";
    }

    /** Checks that nodes keep their paths, and that values stay in their nodes. */
    private void checkNodes(NodeType before, NodeType after, Set<List<NodeType>> visited) {
        if (!visited.add(List.of(before, after))) {
            return;
        }
        for (Link link : linksOf(new Versions(before.descriptor(), after.descriptor()))) {
            ChildField was = before.child(link.from().get(0).getNumber());
            ChildField now = after.child(link.to().get(0).getNumber());
            String name = link.from().get(0).getFullName();
            if ((was == null && now == null) || !isStored(link)) {
                continue;
            }
            if (link.from().size() > 1 || link.to().size() > 1) {
                problems.add(name + " would move to another node, which a migration cannot do." + RECIPES);
            } else if (was == null || now == null || was.form() != now.form()) {
                problems.add(name + " is " + kind(was) + " and would become " + kind(now)
                        + ", which a migration cannot do." + RECIPES);
            } else if (link.isThroughJson()) {
                problems.add(name + " has children, so it cannot change to or from free JSON." + RECIPES);
            } else if (!link.keepsNumber()) {
                problems.add(name + " has children, so it must keep the number " + was.number());
            } else if (!was.key().isSameAs(now.key()) || changesKey(was, now)) {
                problems.add(name
                        + " would get another key, or the values of its key would change, which a migration cannot do."
                        + RECIPES);
            } else {
                checkNodes(was.type(), now.type(), visited);
            }
        }
    }

    private static String kind(@Nullable ChildField child) {
        return child == null ? "a plain field" : child.described();
    }

    private boolean changesKey(ChildField was, ChildField now) {
        List<Link> links =
                linksOf(new Versions(was.type().descriptor(), now.type().descriptor()));
        return links.stream()
                .filter(steps::containsKey)
                .anyMatch(link -> was.key()
                                .fieldNames()
                                .contains(link.from().get(0).getName())
                        || now.key().fieldNames().contains(link.to().get(0).getName()));
    }

    private List<Link> linksOf(Versions types) {
        return pairing.links.getOrDefault(types, List.of());
    }

    /** Returns the rewrite; null if all values keep their bytes and their meaning, and the root its name. */
    @Nullable
    Rewrite rewrite() {
        if (changing(false).isEmpty()
                && older.root().fullName().equals(newer.root().fullName())) {
            return null;
        }
        // An Any of a lacking type would keep values that a later schema misreads.
        Set<Versions> changing = changing(!pairing.unpackable.isEmpty());
        pairing.links.values().forEach(this::checkNothingIsDisplaced);
        Set<String> names =
                changing.stream().map(types -> types.older().getFullName()).collect(Collectors.toSet());
        if (!SecretMarks.holdingExtensions(older.files(), names).isEmpty()) {
            problems.add(
                    "an extension holds a message that changes, and a migration does not convert extensions; make it a field first");
        }
        refuse();

        List<Versions> order = new ArrayList<>(pairing.links.keySet());
        Versions root = order.get(0);
        order.removeIf(types -> !types.equals(root) && !changing.contains(types));
        Rewrite.Builder rewrite = Rewrite.newBuilder().setRoot(newer.root().fullName());
        order.forEach(types -> rewrite.addTypes(compiled(types, changing, order)));
        pairing.packed.forEach((name, types) -> {
            Packed.Builder packed =
                    Packed.newBuilder().setName(name).setNewName(types.newer().getFullName());
            if (changing.contains(types)) {
                rewrite.addPacked(packed.setType(order.indexOf(types)));
            } else if (isRenamed(types)) {
                rewrite.addPacked(packed);
            }
        });
        pairing.unpackable.forEach(name -> rewrite.addPacked(Packed.newBuilder().setName(name)));
        return rewrite.build();
    }

    private static boolean isRenamed(Versions types) {
        return !types.older().getFullName().equals(types.newer().getFullName());
    }

    private static boolean isAny(Versions types) {
        return types.older().getFullName().equals(Any.getDescriptor().getFullName());
    }

    /** Returns the messages that have a step, or can hold one that has. */
    private Set<Versions> changing(boolean checksAny) {
        Set<Versions> changing = new HashSet<>();
        Predicate<Versions> changes = types -> isAny(types)
                ? checksAny
                        || pairing.packed.values().stream().anyMatch(held -> isRenamed(held) || changing.contains(held))
                : linksOf(types).stream()
                        .anyMatch(link ->
                                steps.containsKey(link) || (isStored(link) && changing.contains(link.messages())));
        for (int known = -1; known < changing.size(); ) {
            known = changing.size();
            pairing.links.keySet().stream().filter(changes).forEach(changing::add);
        }
        return changing;
    }

    private Type compiled(Versions types, Set<Versions> changing, List<Versions> order) {
        Type.Builder type = Type.newBuilder().setIsAny(isAny(types));
        for (Link link : linksOf(types)) {
            Step step = steps.get(link);
            int below = isStored(link) && changing.contains(link.messages()) ? order.indexOf(link.messages()) : -1;
            if (step != null) {
                type.addSteps(below < 0 ? step : step.toBuilder().setType(below).build());
            } else if (below >= 0) {
                type.addHolders(Holder.newBuilder()
                        .setNumber(link.source().getNumber())
                        .setName(
                                types.older().getOptions().getMapEntry()
                                        ? ""
                                        : link.source().getName())
                        .setType(below));
            }
        }
        return type.build();
    }

    /** Converted messages get the canonical form of their new type, which has one member of a oneof, and no real-time field. */
    @SuppressWarnings("ReferenceEquality") // descriptors have only their identity
    private void checkNothingIsDisplaced(List<Link> links) {
        Map<OneofDescriptor, Object> origins = new HashMap<>();
        for (Link link : links.stream().filter(this::isStored).toList()) {
            link.to().stream()
                    .filter(newer.types::isRealTime)
                    .forEach(field -> problems.add(field.getFullName()
                            + " would not be stored any more; change its access with revtree schema afterwards"));
            // A step looks for the other members itself.
            OneofDescriptor oneof =
                    steps.containsKey(link) ? null : link.target().getRealContainingOneof();
            Object origin = Objects.requireNonNullElse(link.source().getRealContainingOneof(), link.source());
            if (oneof != null && origins.computeIfAbsent(oneof, first -> origin) != origin) {
                problems.add("the oneof " + oneof.getFullName()
                        + " joins fields that can both have a value; join them with revtree schema afterwards");
            }
        }
    }

    /**
     * Refuses a step that would unseal a value, or move one into or out of a secret. A sealed text is bound to the numbers of its fields, but not
     * to a position. Only the texts that go through JSON are sealed anew.
     */
    void checkSecrets(TreeSchema result) {
        Predicate<FieldDescriptor> before = SecretComparison.canHoldSecrets(older);
        Predicate<FieldDescriptor> after = SecretComparison.canHoldSecrets(result);
        pairing.allLinks()
                .filter(link -> older.secretFields().contains(link.source().getFullName())
                        != result.secretFields().contains(link.target().getFullName()))
                .filter(link -> !link.keepsNumber()
                        || older.secretFields().contains(link.target().getFullName())
                        || older.secretFields().contains(link.source().getFullName()))
                .forEach(link -> problems.add("only one of " + link.source().getFullName() + " and its new field "
                        + link.target().getFullName()
                        + " is a secret, and a migration neither seals a moved value nor unseals any value; mark them alike first,"
                        + " with revtree schema --secret"));
        steps.forEach((link, step) -> {
            boolean keepsTexts = link.keepsNumber()
                    && link.source().getType() == link.target().getType()
                    && step.getMappingsCount() == 0;
            boolean hasSecrets = before.test(link.source());
            boolean isSealable =
                    link.keepsNumber() && step.getMappingsCount() == 0 && (link.isThroughJson() || !hasSecrets);
            if (link.isThroughJson() && hasSecrets && !after.test(link.target())) {
                problems.add(
                        step.getField()
                                + " holds secrets, and its new type does not; give the new field the option (revtree.secret) = true");
            } else if (!keepsTexts && !isSealable && (hasSecrets || after.test(link.target()))) {
                problems.add(step.getField()
                        + " holds secrets before or after the migration, which neither seals a moved or mapped value nor unseals any value;"
                        + " keep its number and type, or add a new field, set the secrets there, and drop the old one");
            }
        });
        refuse();
    }

    private void refuse() {
        if (!problems.isEmpty()) {
            throw new SchemaMismatchException(String.join("; ", problems));
        }
    }
}
