package io.grove.server.tenant;

/** The limits of tenants at this member. */
public record Tenants(Throttle throttle, TenantSessions sessions) {}
