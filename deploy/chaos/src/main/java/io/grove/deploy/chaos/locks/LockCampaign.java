package io.grove.deploy.chaos.locks;

import io.grove.ensemble.EnsembleException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Injects the planned network failures into several ensembles in parallel, repeating each until an attempt is
 * conclusive.
 */
final class LockCampaign {
    private static final int ATTEMPTS_MAX = 8;

    private final Queue<CutPlan> plans;
    private final boolean continuesAfterViolation;
    private final LockReport report;
    private final Consumer<String> progressLog;
    private final AtomicInteger trials = new AtomicInteger();

    LockCampaign(
            List<CutPlan> plans, boolean continuesAfterViolation, LockReport report, Consumer<String> progressLog) {
        this.plans = new ConcurrentLinkedQueue<>(plans);
        this.continuesAfterViolation = continuesAfterViolation;
        this.report = report;
        this.progressLog = progressLog;
    }

    /**
     * Returns when all planned network failures are tested or a guarantee is violated; throws an exception when a
     * failure cannot be injected.
     */
    void run(List<LockSite> sites) throws InterruptedException, EnsembleException {
        ExecutorService threads = Executors.newFixedThreadPool(sites.size());
        try {
            CompletionService<Boolean> results = new ExecutorCompletionService<>(threads);
            for (LockSite site : sites) {
                Future<Boolean> _ = results.submit(() -> {
                    work(site);
                    return true;
                });
            }
            for (int i = 0; i < sites.size(); i++) {
                results.take().get();
            }
        } catch (ExecutionException e) {
            if (e.getCause() instanceof EnsembleException || e.getCause() instanceof TimeoutException) {
                throw new EnsembleException(String.valueOf(e.getCause().getMessage()));
            }
            throw new IllegalStateException("a defect of the campaign", e);
        } finally {
            threads.shutdownNow();
        }
    }

    private void work(LockSite site) throws InterruptedException, EnsembleException, TimeoutException {
        for (CutPlan plan = plans.poll(); plan != null; plan = plans.poll()) {
            make(site, plan);
            if (!report.isClean() && !continuesAfterViolation) {
                plans.clear();
            }
        }
    }

    private void make(LockSite site, CutPlan plan) throws InterruptedException, EnsembleException, TimeoutException {
        for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
            String root = "/trial" + trials.incrementAndGet();
            LockTrial.Result result = new LockTrial(site, plan, root).run();
            String where = site.ensemble().layout().directory().getFileName() + " " + root + ": ";
            progressLog.accept(where + String.join("\n", report.add(plan, result)));
            if (result.doubts().isEmpty() || !result.violations().isEmpty()) {
                return;
            }
        }
        throw new EnsembleException(plan.title() + ": none of " + ATTEMPTS_MAX + " attempts counted");
    }
}
