package io.grove.cli;

import io.grove.cli.policy.PolicyFile;
import io.grove.cli.policy.PolicyPlan;
import io.grove.client.AccessEdit;
import io.grove.client.AccessPolicy;
import io.grove.client.GroveAdmin;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** Applies the file of a policy, and prints the changes: a line each. */
final class PolicyChanges {
    private PolicyChanges() {}

    /** Fails with BAD_VERSION if another client changes the policy meanwhile. */
    static void apply(GroveAdmin admin, PolicyFile wanted, boolean isPruning, boolean isDryRun, Output output) {
        AccessPolicy now = PolicyCommand.await(admin.policy());
        List<PolicyPlan.Step> steps = PolicyPlan.steps(now, wanted, isPruning);
        if (!isDryRun && !steps.isEmpty()) {
            PolicyCommand.await(admin.changePolicy(
                    steps.stream().map(PolicyPlan.Step::edit).toList(), OptionalLong.of(now.version())));
        }
        steps.forEach(step -> print(step, output));
        if (steps.stream().anyMatch(step -> step.edit() instanceof AccessEdit.AddUser)) {
            output.remark("a new user has no secret until 'grove user rotate'");
        }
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
