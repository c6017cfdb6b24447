package io.revtree.spring;

import com.google.protobuf.Message;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties {@code revtree.*} of an application.
 *
 * @param url URL of the store, such as redis://localhost/inventory
 * @param rootType generated class of the tree's root message
 * @param author author of commits that name no other; by default the name of the application
 * @param follow whether reads show the commits of other processes without a refresh
 * @param retention which old commits are kept
 * @param keyFile file with the private keys that reveal secrets, as revtree keygen writes it
 * @param publicKey public key that seals the secrets if the application creates the tree; by default that of the key file
 * @param reconcilers settings of the methods with ConfigReconciler, by the name of the reconciler
 * @param keepDeadlines whether the application also rolls back the unconfirmed commits of other processes and of its own earlier runs
 * @param serializable whether each transaction acts as if it had run alone at the moment of its commit
 * @param create whether the application creates the tree if the store has none. Without that, an emptied store or a mistyped URL fails the start
 */
@ConfigurationProperties("revtree")
public record RevtreeProperties(
        @Nullable String url,
        @Nullable Class<? extends Message> rootType,
        @Nullable String author,
        @DefaultValue("true") boolean follow,
        @DefaultValue Retention retention,
        @Nullable String keyFile,
        @Nullable String publicKey,
        @DefaultValue Map<String, ReconcilerProperties> reconcilers,
        @DefaultValue("true") boolean keepDeadlines,
        @DefaultValue("true") boolean serializable,
        @DefaultValue("true") boolean create) {

    /**
     * Retention policy for old commits. Without {@code commits} and {@code age}, nothing is pruned.
     *
     * @param commits how many of the newest commits of each branch to keep
     * @param age how old commits may become before they are pruned
     * @param grace how long pruned commits can still be read by their ids
     * @param interval time between two prunes
     */
    public record Retention(
            @Nullable Long commits,
            @Nullable Duration age,
            @DefaultValue("1h") Duration grace,
            @DefaultValue("1h") Duration interval) {}
}
