package io.grove.cli.access;

import io.grove.cli.JsonLine;
import io.grove.cli.Output;
import io.grove.cli.TokenIdentities;
import io.grove.cli.policy.PolicyFile;
import io.grove.cli.policy.PolicyPlan;
import io.grove.client.AccessEdit;
import io.grove.client.AccessPolicy;
import io.grove.client.Duty;
import io.grove.client.GroveAdmin;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/** Applies a policy file, and prints one line per change. */
final class PolicyChanges {
    /** The ensemble's limit on edits in one policy change. */
    private static final int EDITS_MAX = 10_000;

    private PolicyChanges() {}

    /** Changes the policy to match the file. Fails with BAD_VERSION if another client changes the policy meanwhile. */
    static void apply(GroveAdmin admin, PolicyFile wanted, boolean isPruning, boolean isDryRun, Output output) {
        AccessPolicy now = PolicyCommand.await(admin.policy());
        boolean isOwnerView = !now.tenants().isEmpty()
                && !PolicyCommand.await(admin.checkDuty(Duty.OBSERVE, List.of()))
                        .isAllowed();
        List<PolicyPlan.Step> steps = PolicyPlan.steps(now, wanted, isPruning, isOwnerView);
        if (isDryRun) {
            steps = withoutHiddenHashes(steps, output);
        } else if (steps.stream().anyMatch(PolicyChanges::isOfHiddenHash)) {
            throw new GroveException(Reason.NO_AUTH, "changing the policy needs an administrator");
        }
        if (steps.size() > EDITS_MAX) {
            throw new GroveException(
                    Reason.TOO_LARGE,
                    "the file needs " + steps.size() + " edits, but one change is limited to " + EDITS_MAX
                            + "; split the policy into several files");
        }
        List<AccessEdit> edits = steps.stream().map(PolicyPlan.Step::edit).toList();
        if (!isDryRun && !steps.isEmpty()) {
            PolicyCommand.await(admin.changePolicy(edits, OptionalLong.of(now.version())));
        }
        steps.forEach(step -> print(step, output));
        TokenIdentities.warningsOfBound(admin, edits).forEach(output::warning);
        if (steps.stream().anyMatch(step -> step.edit() instanceof AccessEdit.AddUser)) {
            output.remark("a new user has no secret until 'grove user rotate'");
        }
        wanted.tenants().values().stream()
                .filter(tenant -> !now.tenants().containsKey(tenant.name()))
                .forEach(tenant -> TenantChange.warnOfAdoptedRoles(now, tenant, output));
        if (isPruning
                && !isOwnerView
                && !now.tenants().isEmpty()
                && !wanted.sections().contains(PolicyFile.TENANTS)) {
            output.remark("the tenants stay, with their roots and owners: the file has no section 'tenants'");
        }
    }

    /**
     * Drops differences that are due to hidden password hashes: a caller with only the observe duty sees
     * {@code digest:USER:x} instead of the hash that the file has.
     */
    private static List<PolicyPlan.Step> withoutHiddenHashes(List<PolicyPlan.Step> steps, Output output) {
        Set<String> hidden = new HashSet<>();
        Set<String> named = new HashSet<>();
        for (PolicyPlan.Step step : steps) {
            if (isOfHiddenHash(step)) {
                hidden.add(withoutHash(step));
            } else if (step.edit() instanceof AccessEdit.Bind) {
                named.add(withoutHash(step));
            }
        }
        hidden.retainAll(named);
        if (!hidden.isEmpty()) {
            output.incomplete("the hashes of digest members were not compared: only administrators see them");
        }
        return steps.stream()
                .filter(step -> !step.kind().equals("member") || !hidden.contains(withoutHash(step)))
                .toList();
    }

    private static boolean isOfHiddenHash(PolicyPlan.Step step) {
        return step.edit() instanceof AccessEdit.Unbind && step.name().matches("digest:[^:]*:x");
    }

    private static String withoutHash(PolicyPlan.Step member) {
        return member.role() + " " + member.name().substring(0, member.name().lastIndexOf(':'));
    }

    private static void print(PolicyPlan.Step step, Output output) {
        String change = step.before() == null ? "create" : step.after() == null ? "delete" : "set";
        JsonLine fields = new JsonLine().put("change", change).put("kind", step.kind());
        if (!step.role().isEmpty()) {
            fields.put("role", step.role());
        }
        if (!step.name().isEmpty()) {
            fields.put("name", step.name());
        }
        List<String> values = new ArrayList<>();
        for (String field : List.of("before", "after")) {
            String value = field.equals("before") ? step.before() : step.after();
            if (value != null && !value.isEmpty()) {
                fields.put(field, value);
                values.add(value);
            }
        }
        String sign = step.before() == null ? "+ " : step.after() == null ? "- " : "~ ";
        String subject =
                ((step.role().isEmpty() ? "" : "role " + step.role() + "  ") + step.kind() + " " + step.name()).strip();
        output.result(
                fields,
                step.role().isEmpty() ? step.name() : step.role(),
                (sign + subject + "  " + String.join(" -> ", values)).strip());
    }
}
