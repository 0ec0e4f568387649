package io.grove.codec;

import io.grove.command.Result;
import io.grove.command.Result.CreateOutcome;
import io.grove.log.v1.AclSetRecord;
import io.grove.log.v1.AddedRecord;
import io.grove.log.v1.CheckedRecord;
import io.grove.log.v1.CommittedRecord;
import io.grove.log.v1.CreateOutcomeRecord;
import io.grove.log.v1.CreatedRecord;
import io.grove.log.v1.DataSetRecord;
import io.grove.log.v1.DeletedRecord;
import io.grove.log.v1.DoneRecord;
import io.grove.log.v1.FailureRecord;
import io.grove.log.v1.QuotaSetRecord;
import io.grove.log.v1.ResultRecord;
import io.grove.log.v1.SessionAttachedRecord;
import io.grove.log.v1.TreeDeletedRecord;
import io.grove.tree.SessionId;
import java.util.ArrayList;
import java.util.List;

/** Converts recorded results to snapshot messages and back. CodecIsTotalTest shows that no result is missing. */
final class ResultCodec {
    private ResultCodec() {}

    static ResultRecord encode(Result result) {
        ResultRecord.Builder message = ResultRecord.newBuilder();
        switch (result) {
            case Result.Created created ->
                message.setCreated(CreatedRecord.newBuilder()
                        .setPath(created.path())
                        .setStat(StatCodec.encode(created.stat()))
                        .setOutcome(encode(created.outcome())));
            case Result.Deleted _ -> message.setDeleted(DeletedRecord.getDefaultInstance());
            case Result.TreeDeleted(int count) ->
                message.setTreeDeleted(TreeDeletedRecord.newBuilder().setCount(count));
            case Result.DataSet set ->
                message.setDataSet(DataSetRecord.newBuilder().setStat(StatCodec.encode(set.stat())));
            case Result.Added added ->
                message.setAdded(
                        AddedRecord.newBuilder().setValue(added.value()).setStat(StatCodec.encode(added.stat())));
            case Result.AclSet set ->
                message.setAclSet(AclSetRecord.newBuilder().setStat(StatCodec.encode(set.stat())));
            // Every Accepted result is stored as QuotaSetRecord, named after SetQuota, the first write that had this
            // result.
            case Result.Accepted _ -> message.setQuotaSet(QuotaSetRecord.getDefaultInstance());
            case Result.Checked _ -> message.setChecked(CheckedRecord.getDefaultInstance());
            case Result.StatRead read -> message.setStatRead(ReadResultCodec.encode(read));
            case Result.DataRead read -> message.setDataRead(ReadResultCodec.encode(read));
            case Result.ChildrenRead read -> message.setChildrenRead(ReadResultCodec.encode(read));
            case Result.Committed committed -> {
                CommittedRecord.Builder results = CommittedRecord.newBuilder();
                committed.results().forEach(each -> results.addResults(encode(each)));
                message.setCommitted(results);
            }
            case Result.SessionAttached attached ->
                message.setSessionAttached(SessionAttachedRecord.newBuilder()
                        .setSessionId(attached.sessionId().value())
                        .setAttachEpoch(attached.attachEpoch())
                        .setTimeoutMs(attached.timeoutMs())
                        .setLastWriteNumber(attached.lastWriteNumber()));
            case Result.Done _ -> message.setDone(DoneRecord.getDefaultInstance());
            case Result.Failure failure -> message.setFailure(encode(failure));
        }
        return message.build();
    }

    static Result decode(ResultRecord message) throws FormatException {
        Strict.rejectUnknownFields(message);
        return switch (message.getResultCase()) {
            case CREATED -> created(message.getCreated());
            case DELETED -> {
                Strict.rejectUnknownFields(message.getDeleted());
                yield new Result.Deleted();
            }
            case DATA_SET -> dataSet(message.getDataSet());
            case ADDED -> added(message.getAdded());
            case CHECKED -> {
                Strict.rejectUnknownFields(message.getChecked());
                yield new Result.Checked();
            }
            case COMMITTED -> committed(message.getCommitted());
            case SESSION_ATTACHED -> attached(message.getSessionAttached());
            case DONE -> {
                Strict.rejectUnknownFields(message.getDone());
                yield new Result.Done();
            }
            case FAILURE -> failure(message.getFailure());
            case TREE_DELETED -> {
                Strict.rejectUnknownFields(message.getTreeDeleted());
                yield new Result.TreeDeleted(message.getTreeDeleted().getCount());
            }
            case ACL_SET -> {
                Strict.rejectUnknownFields(message.getAclSet());
                yield new Result.AclSet(StatCodec.decode(message.getAclSet().getStat()));
            }
            case QUOTA_SET -> {
                Strict.rejectUnknownFields(message.getQuotaSet());
                yield new Result.Accepted();
            }
            case STAT_READ -> ReadResultCodec.decode(message.getStatRead());
            case DATA_READ -> ReadResultCodec.decode(message.getDataRead());
            case CHILDREN_READ -> ReadResultCodec.decode(message.getChildrenRead());
            case RESULT_NOT_SET -> throw Strict.missing(message, "result");
        };
    }

    private static Result created(CreatedRecord message) throws FormatException {
        Strict.rejectUnknownFields(message);
        return new Result.Created(message.getPath(), StatCodec.decode(message.getStat()), outcome(message));
    }

    private static Result dataSet(DataSetRecord message) throws FormatException {
        Strict.rejectUnknownFields(message);
        return new Result.DataSet(StatCodec.decode(message.getStat()));
    }

    private static Result added(AddedRecord message) throws FormatException {
        Strict.rejectUnknownFields(message);
        return new Result.Added(message.getValue(), StatCodec.decode(message.getStat()));
    }

    private static Result committed(CommittedRecord message) throws FormatException {
        Strict.rejectUnknownFields(message);
        List<Result> results = new ArrayList<>(message.getResultsCount());
        for (ResultRecord each : message.getResultsList()) {
            results.add(decode(each));
        }
        return new Result.Committed(results);
    }

    private static Result attached(SessionAttachedRecord message) throws FormatException {
        Strict.rejectUnknownFields(message);
        return new Result.SessionAttached(
                SessionId.of(message.getSessionId()),
                message.getAttachEpoch(),
                message.getTimeoutMs(),
                message.getLastWriteNumber());
    }

    private static FailureRecord encode(Result.Failure failure) {
        FailureRecord.Builder message = FailureRecord.newBuilder()
                .setCode(ErrorCodec.encode(failure.code()))
                .setPath(failure.path());
        if (failure.failedOperation() != -1) {
            message.setFailedOperation(failure.failedOperation());
        }
        return message.build();
    }

    private static Result failure(FailureRecord message) throws FormatException {
        Strict.rejectUnknownFields(message);
        return new Result.Failure(
                ErrorCodec.decode(message, message.getCode()),
                message.getPath(),
                message.hasFailedOperation() ? message.getFailedOperation() : -1);
    }

    private static CreateOutcomeRecord encode(CreateOutcome outcome) {
        return switch (outcome) {
            case CREATED -> CreateOutcomeRecord.CREATE_OUTCOME_RECORD_CREATED_UNSPECIFIED;
            case KEPT -> CreateOutcomeRecord.CREATE_OUTCOME_RECORD_KEPT;
            case DATA_SET -> CreateOutcomeRecord.CREATE_OUTCOME_RECORD_DATA_SET;
        };
    }

    private static CreateOutcome outcome(CreatedRecord message) throws FormatException {
        return switch (message.getOutcome()) {
            case CREATE_OUTCOME_RECORD_CREATED_UNSPECIFIED -> CreateOutcome.CREATED;
            case CREATE_OUTCOME_RECORD_KEPT -> CreateOutcome.KEPT;
            case CREATE_OUTCOME_RECORD_DATA_SET -> CreateOutcome.DATA_SET;
            case UNRECOGNIZED -> throw Strict.missing(message, "outcome");
        };
    }
}
