package io.grove.codec;

import io.grove.command.Result;
import io.grove.log.v1.ChildrenReadRecord;
import io.grove.log.v1.DataReadRecord;
import io.grove.log.v1.StatReadRecord;

/** Converts the results of reads in a multi to snapshot messages and back. */
final class ReadResultCodec {
    private ReadResultCodec() {}

    static StatReadRecord.Builder encode(Result.StatRead read) {
        StatReadRecord.Builder message = StatReadRecord.newBuilder();
        return read.stat() == null ? message : message.setStat(StatCodec.encode(read.stat()));
    }

    static DataReadRecord.Builder encode(Result.DataRead read) {
        DataReadRecord.Builder message = DataReadRecord.newBuilder().setStat(StatCodec.encode(read.stat()));
        byte[] data = read.data();
        return data == null ? message : message.setData(Strict.bytes(data));
    }

    static ChildrenReadRecord.Builder encode(Result.ChildrenRead read) {
        return ChildrenReadRecord.newBuilder().addAllNames(read.names()).setStat(StatCodec.encode(read.stat()));
    }

    static Result decode(StatReadRecord message) throws FormatException {
        Strict.rejectUnknownFields(message);
        return new Result.StatRead(message.hasStat() ? StatCodec.decode(message.getStat()) : null);
    }

    static Result decode(DataReadRecord message) throws FormatException {
        Strict.rejectUnknownFields(message);
        return new Result.DataRead(
                Strict.bytesIf(message.hasData(), message.getData()), StatCodec.decode(message.getStat()));
    }

    static Result decode(ChildrenReadRecord message) throws FormatException {
        Strict.rejectUnknownFields(message);
        return new Result.ChildrenRead(message.getNamesList(), StatCodec.decode(message.getStat()));
    }
}
