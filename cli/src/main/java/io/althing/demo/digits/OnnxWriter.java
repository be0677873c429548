package io.althing.demo.digits;

import ai.onnx.proto.OnnxMl.ModelProto;
import io.althing.registry.values.Sha256;
import org.tribuo.ONNXExportable;

/** A model in ONNX form. Equal training gives equal bytes: what Tribuo notes about the time and machine of a training is left out. */
public final class OnnxWriter {
    private static final String DOMAIN = "io.althing.demo.digits";

    private final byte[] bytes;
    private final Sha256 sha256;

    private OnnxWriter(byte[] bytes) {
        this.bytes = bytes;
        this.sha256 = Sha256.of(bytes);
    }

    static OnnxWriter of(ONNXExportable model, long number) {
        ModelProto exported = model.exportONNXModel(DOMAIN, number);
        return new OnnxWriter(exported.toBuilder().clearMetadataProps().clearDocString().build().toByteArray());
    }

    /** A copy of the file's bytes. */
    public byte[] bytes() {
        return bytes.clone();
    }

    /** The digest of the bytes. */
    public Sha256 sha256() {
        return sha256;
    }

    /** The file's size in bytes. */
    public int size() {
        return bytes.length;
    }
}
