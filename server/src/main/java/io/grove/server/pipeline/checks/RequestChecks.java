package io.grove.server.pipeline.checks;

import io.grove.server.tenant.Tenants;

/** The checks and limits that every request passes, whether it arrives on a stream or in a unary call. */
public record RequestChecks(
        RequestRules rules,
        Credentials credentials,
        OperatorGate gate,
        GrantReports reports,
        AdmissionController admission,
        Tenants tenants) {}
