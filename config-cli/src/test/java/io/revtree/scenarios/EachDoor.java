package io.revtree.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.Rounds;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;

/** Makes one test of a {@link Scenario} for each door, and passes the {@link Door.Kind} to the methods that prepare it. */
final class EachDoor implements TestTemplateInvocationContextProvider {

    private static final List<Door.Kind> SHELLS = List.of(Door.Kind.STORE_SHELL, Door.Kind.SERVER_SHELL);

    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        return true;
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
        Scenario scenario = context.getRequiredTestMethod().getAnnotation(Scenario.class);
        assertThat(scenario.because().isEmpty())
                .as("notAt and because go together")
                .isEqualTo(scenario.notAt().length == 0);
        List<Door.Kind> able = Stream.of(Door.Kind.values())
                .filter(door -> !List.of(scenario.notAt()).contains(door))
                .toList();
        return chosen(able, context.getRequiredTestMethod().getName()).stream().map(AtDoor::new);
    }

    /**
     * Returns the doors for a case. Below the full tier, its name picks one of the two shells, which {@link ShellParityTest} compares with each
     * other, and in the quick tier one of all doors.
     */
    static List<Door.Kind> chosen(List<Door.Kind> able, String name) {
        long pick = name.hashCode() + Long.getLong("revtree.seed", 1);
        if (Boolean.getBoolean("revtree.quick")) {
            return List.of(able.get(Math.floorMod(pick, able.size())));
        }
        if (Rounds.areFull() || !able.containsAll(SHELLS)) {
            return able;
        }
        return able.stream()
                .filter(door -> door != SHELLS.get(Math.floorMod(pick, SHELLS.size())))
                .toList();
    }

    private record AtDoor(Door.Kind door) implements TestTemplateInvocationContext, ParameterResolver {

        @Override
        public String getDisplayName(int index) {
            return door.name();
        }

        @Override
        public List<Extension> getAdditionalExtensions() {
            return List.of(this);
        }

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == Door.Kind.class;
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return door;
        }
    }
}
