package io.grove.server.endpoint.zookeeper;

import io.grove.server.request.Operation;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The request types and their wire codes: ZooKeeper's {@code ZooDefs.OpCode}. */
enum OpCode {
    CREATE(1, Operation.CREATE),
    DELETE(2, Operation.DELETE),
    EXISTS(3, Operation.EXISTS),
    GET_DATA(4, Operation.GET),
    SET_DATA(5, Operation.SET),
    GET_ACL(6, Operation.GET_ACL),
    SET_ACL(7, Operation.SET_ACL),
    GET_CHILDREN(8, Operation.LIST_CHILDREN),
    SYNC(9, Operation.SYNC),
    PING(11, Operation.KEEP_ALIVE),
    /** Like {@link #GET_CHILDREN}, but the response includes the Stat. */
    GET_CHILDREN_2(12, Operation.LIST_CHILDREN),
    CHECK(13, Operation.COMMIT),
    MULTI(14, Operation.COMMIT),
    /** Like {@link #CREATE}, but the response includes the Stat. */
    CREATE_2(15, Operation.CREATE),
    RECONFIG(16, Operation.UNKNOWN),
    CHECK_WATCHES(17, Operation.REMOVE_WATCH),
    REMOVE_WATCHES(18, Operation.REMOVE_WATCH),
    CREATE_CONTAINER(19, Operation.CREATE),
    DELETE_CONTAINER(20, Operation.DELETE),
    CREATE_TTL(21, Operation.CREATE),
    MULTI_READ(22, Operation.BATCH_READ),
    AUTH(100, Operation.AUTHENTICATE),
    SET_WATCHES(101, Operation.ADD_WATCH),
    SASL(102, Operation.AUTHENTICATE),
    GET_EPHEMERALS(103, Operation.LIST_EPHEMERALS),
    GET_ALL_CHILDREN_NUMBER(104, Operation.COUNT_DESCENDANTS),
    /** Like {@link #SET_WATCHES}, but includes persistent watches. */
    SET_WATCHES_2(105, Operation.ADD_WATCH),
    ADD_WATCH(106, Operation.ADD_WATCH),
    WHO_AM_I(107, Operation.WHO_AM_I),
    /**
     * A ClickHouse Keeper extension, like the next three: {@link #GET_CHILDREN_2} with a filter on the kind of
     * children.
     */
    FILTERED_LIST(500, Operation.LIST_CHILDREN),
    CHECK_NOT_EXISTS(501, Operation.COMMIT),
    CREATE_IF_NOT_EXISTS(502, Operation.CREATE),
    REMOVE_RECURSIVE(503, Operation.DELETE_TREE),
    CLOSE_SESSION(-11, Operation.CLOSE_SESSION),
    /** Not a ZooKeeper code: an operation whose fields can't be read. No client can send its number. */
    UNREADABLE(Integer.MIN_VALUE + 1, Operation.UNKNOWN),
    /**
     * Not a ZooKeeper code: a request that this endpoint makes itself, see {@link QuotaZnodes}. No client can send its
     * number.
     */
    FOLLOW_UP(Integer.MIN_VALUE, Operation.SET_QUOTA);

    /** Marks a failed operation in a multi response. */
    static final int ERROR = -1;

    private static final Map<Integer, OpCode> BY_NUMBER =
            Arrays.stream(values()).collect(Collectors.toMap(OpCode::number, Function.identity()));

    private final int number;
    private final Operation operation;

    OpCode(int number, Operation operation) {
        this.number = number;
        this.operation = operation;
    }

    /** Returns null for an unknown code. */
    static @Nullable OpCode of(int number) {
        return number == FOLLOW_UP.number || number == UNREADABLE.number ? null : BY_NUMBER.get(number);
    }

    int number() {
        return number;
    }

    boolean authenticates() {
        return this == AUTH || this == SASL;
    }

    boolean restoresWatches() {
        return this == SET_WATCHES || this == SET_WATCHES_2;
    }

    /** Whether the request consumes a zxid, whatever its outcome. */
    boolean isWrite() {
        return switch (this) {
            case CREATE,
                    CREATE_2,
                    CREATE_CONTAINER,
                    CREATE_TTL,
                    DELETE,
                    DELETE_CONTAINER,
                    SET_DATA,
                    SET_ACL,
                    CHECK,
                    CHECK_NOT_EXISTS,
                    CREATE_IF_NOT_EXISTS,
                    REMOVE_RECURSIVE,
                    MULTI,
                    FOLLOW_UP -> true;
            default -> false;
        };
    }

    /** Its name in the output of {@code cons}. */
    String abbreviation() {
        return switch (this) {
            case CREATE, CREATE_2, CREATE_CONTAINER, CREATE_TTL, CREATE_IF_NOT_EXISTS -> "CREA";
            case DELETE, DELETE_CONTAINER, REMOVE_RECURSIVE -> "DELE";
            case EXISTS -> "EXIS";
            case GET_DATA -> "GETD";
            case SET_DATA -> "SETD";
            case GET_ACL -> "GETA";
            case SET_ACL -> "SETA";
            case GET_CHILDREN, GET_CHILDREN_2, FILTERED_LIST -> "GETC";
            case SYNC -> "SYNC";
            case PING -> "PING";
            case CHECK, CHECK_NOT_EXISTS -> "CHEC";
            case MULTI -> "MULT";
            case MULTI_READ -> "MLTR";
            case RECONFIG -> "RECO";
            case CHECK_WATCHES -> "CHKW";
            case REMOVE_WATCHES -> "REMW";
            case SET_WATCHES -> "SETW";
            case SET_WATCHES_2 -> "STW2";
            case ADD_WATCH -> "ADDW";
            case GET_EPHEMERALS -> "GETE";
            case GET_ALL_CHILDREN_NUMBER -> "GETACN";
            case WHO_AM_I -> "HOMI";
            case CLOSE_SESSION -> "CLOS";
            case AUTH, SASL, UNREADABLE, FOLLOW_UP -> "NA";
        };
    }

    /** The operation under which it appears in the metrics. */
    Operation operation() {
        return operation;
    }
}
