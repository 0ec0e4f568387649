package io.grove.client;

/**
 * The answer to a question about rights.
 *
 * @param isAllowed false exactly if the operation would fail with NO_AUTH
 * @param reason a human-readable sentence that names the role or the list that decides; its wording may change
 */
public record AccessDecision(boolean isAllowed, String reason) {}
