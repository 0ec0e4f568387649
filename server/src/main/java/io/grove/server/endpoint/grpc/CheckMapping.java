package io.grove.server.endpoint.grpc;

import io.grove.api.v1.CertificateExpiry;
import io.grove.api.v1.Member;
import io.grove.api.v1.MemberChecks;
import io.grove.api.v1.MemberLink;
import io.grove.api.v1.StartProblem;
import io.grove.server.check.CheckReport;
import io.grove.server.endpoint.grpc.mapping.FieldMapping;

/** Converts the results of a member's checks to messages. */
public final class CheckMapping {
    private CheckMapping() {}

    static MemberChecks checks(CheckReport report, long nowMs) {
        MemberChecks.Builder checks = MemberChecks.newBuilder()
                .setDataVerified(report.isDataVerified())
                .setWaitsForSlowVoters(true);
        for (CheckReport.Link link : report.links()) {
            MemberLink.Builder line =
                    MemberLink.newBuilder().setTo(addresses(link.to())).setProblem(link.problem());
            link.problemAfterRestart().ifPresent(line::setProblemAfterRestart);
            checks.addLinks(line);
        }
        report.startProblems()
                .forEach(problem -> checks.addStartProblems(StartProblem.newBuilder()
                        .setCause(problem.cause().label())
                        .setMessage(problem.message())));
        report.addressesAfterRestart().map(CheckMapping::addresses).ifPresent(checks::setAddressesAfterRestart);
        report.certificates()
                .forEach(expiry -> checks.addCertificates(CertificateExpiry.newBuilder()
                        .setSubject(expiry.subject())
                        .setCa(expiry.isCa())
                        .setRemaining(FieldMapping.duration(expiry.at().toEpochMilli() - nowMs))));
        return checks.build();
    }

    /**
     * Removes the details for a caller without the duty OBSERVE, because start problems name files and quote settings.
     */
    public static MemberChecks withoutDetails(MemberChecks checks) {
        MemberChecks.Builder visible = checks.toBuilder();
        visible.getStartProblemsBuilderList().forEach(StartProblem.Builder::clearMessage);
        visible.getLinksBuilderList().stream()
                .filter(link -> !link.getProblemAfterRestart().isEmpty())
                .forEach(link -> link.setProblemAfterRestart("the details need the duty observe"));
        return visible.build();
    }

    private static Member addresses(io.grove.replication.Member member) {
        return Member.newBuilder()
                .setId(member.id().value())
                .setClientAddress(member.clientAddress())
                .setPeerAddress(member.peerAddress())
                .setRaftAddress(member.raftAddress())
                .build();
    }
}
