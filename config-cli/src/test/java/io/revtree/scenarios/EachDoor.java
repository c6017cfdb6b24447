package io.revtree.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;

/** Makes one test of a {@link Scenario} for each door, and passes the {@link Door.Kind} to the methods that prepare it. */
final class EachDoor implements TestTemplateInvocationContextProvider {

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
        return doors(scenario, context.getRequiredTestMethod().getName()).map(door -> new AtDoor(scenario, door));
    }

    /** The doors that cannot run a scenario are reported as skipped, unless only one door runs it. */
    private static Stream<Door.Kind> doors(Scenario scenario, String name) {
        Stream<Door.Kind> all = Stream.of(Door.Kind.values());
        return isOne()
                ? chosen(
                        all.filter(door -> !List.of(scenario.notAt()).contains(door))
                                .toList(),
                        name)
                        .stream()
                : all;
    }

    /** With {@code revtree.doors=one}, the name of a scenario picks its door, so that the scenarios of a topic spread over the doors. */
    static List<Door.Kind> chosen(List<Door.Kind> able, String name) {
        return isOne()
                ? List.of(able.get(Math.floorMod(name.hashCode() + Long.getLong("revtree.seed", 1), able.size())))
                : able;
    }

    private static boolean isOne() {
        return "one".equals(System.getProperty("revtree.doors"));
    }

    private record AtDoor(Scenario scenario, Door.Kind door)
            implements TestTemplateInvocationContext, ExecutionCondition, ParameterResolver {

        @Override
        public String getDisplayName(int index) {
            return door.name();
        }

        @Override
        public List<Extension> getAdditionalExtensions() {
            return List.of(this);
        }

        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            return List.of(scenario.notAt()).contains(door)
                    ? ConditionEvaluationResult.disabled("not at this door: " + scenario.because())
                    : ConditionEvaluationResult.enabled(null);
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
