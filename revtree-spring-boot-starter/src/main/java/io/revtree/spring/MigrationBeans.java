package io.revtree.spring;

import io.revtree.ConfigRoot;
import io.revtree.Migration;
import io.revtree.internal.fault.InvalidNameException;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;

/** The beans of {@link Migration} of an application. The root's builder gets them in their order, and runs those that the tree lacks. */
final class MigrationBeans implements ConfigRootCustomizer, SmartInitializingSingleton {

    private static final Logger LOG = LoggerFactory.getLogger(MigrationBeans.class);

    private final ObjectProvider<Migration> migrations;
    private final ListableBeanFactory beans;
    private volatile boolean isApplied;

    MigrationBeans(ObjectProvider<Migration> migrations, ListableBeanFactory beans) {
        this.migrations = migrations;
        this.beans = beans;
    }

    @Override
    public void customize(ConfigRoot.Builder builder) {
        isApplied = true;
        migrations.orderedStream().forEach(migration -> {
            if (migration.name() == null) {
                LOG.warn(
                        "the starter does not run the bean {}, because this migration has no name; add .named(NAME), unless the application runs it itself",
                        nameOf(migration));
                return;
            }
            try {
                builder.migration(migration);
            } catch (IllegalArgumentException e) {
                throw new InvalidNameException("the bean " + nameOf(migration) + " is refused: " + e.getMessage());
            }
        });
    }

    private String nameOf(Migration migration) {
        return beans.getBeansOfType(Migration.class).entrySet().stream()
                .filter(bean -> bean.getValue().equals(migration))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse("of Migration");
    }

    /** Only warns, because an application with its own root may run these migrations itself. */
    @Override
    public void afterSingletonsInstantiated() {
        List<String> names = List.of(beans.getBeanNamesForType(Migration.class, true, false));
        if (!isApplied && !names.isEmpty()) {
            LOG.warn(
                    "the starter has not run the migrations {}, because the application builds its own ConfigRoot; pass its"
                            + " builder to all beans of ConfigRootCustomizer",
                    names);
        }
    }
}
