package io.grove.server.entrances;

import java.util.List;

/** The ways in which a request reaches a member. */
enum Protocol {
    STREAM,
    ZOOKEEPER,
    GRPC,
    HTTP_1,
    HTTP_2,
    CONSOLE;

    List<Style> styles() {
        return switch (this) {
            case STREAM, ZOOKEEPER -> List.of(Style.ATTACHED);
            case GRPC, HTTP_1, HTTP_2, CONSOLE -> List.of(Style.SESSIONLESS, Style.NUMBERED, Style.LOCKING);
        };
    }

    Client connect(Member member, User user, Style style) {
        return switch (this) {
            case STREAM -> new SessionStreamClient(new GrpcTransport(member.clientPort(), user));
            case ZOOKEEPER -> new ZooKeeperClient(member.zookeeperPort(), user);
            case GRPC -> new UnaryClient(new GrpcTransport(member.clientPort(), user), style);
            case HTTP_1 -> new UnaryClient(Http1Transport.atClientPort(member.clientPort(), user), style);
            case HTTP_2 -> new UnaryClient(new Http2Transport(member.clientPort(), user), style);
            case CONSOLE -> new UnaryClient(Http1Transport.atConsole(member.consolePort(), user), style);
        };
    }

    /** The operation with which a client waits for a change. */
    String watchOperation(Style style) {
        boolean streams = style == Style.SESSIONLESS && (this == GRPC || this == CONSOLE);
        return streams ? "add_watch" : style.watch;
    }
}
