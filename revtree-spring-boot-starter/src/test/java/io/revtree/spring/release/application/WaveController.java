package io.revtree.spring.release.application;

import io.revtree.ConfigRoot;
import io.revtree.examples.access.Adapter;
import io.revtree.reconciler.Target;
import io.revtree.reconciler.WaveCheck;
import io.revtree.spring.ConfigReconciler;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** The part of the sample application with a reconciler that has waves. */
@RestController
class WaveController {

    private final BlockingQueue<List<String>> checks = new LinkedBlockingQueue<>();
    private final ConfigRoot root;

    WaveController(ConfigRoot root) {
        this.root = root;
    }

    @ConfigReconciler("/adapters/*")
    void staged(Target<Adapter> target) {}

    @Bean
    WaveCheck healthy() {
        return checks::add;
    }

    @GetMapping("/waves/options")
    List<String> options() {
        return List.of(String.valueOf(root.reconcilers().status("staged").options()));
    }

    @GetMapping("/waves/next-check")
    @Nullable
    List<String> nextCheck() throws InterruptedException {
        return checks.poll(1, TimeUnit.MINUTES);
    }
}
