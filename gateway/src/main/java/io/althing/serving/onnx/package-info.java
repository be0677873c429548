/** ONNX models in sandboxed processes, each of which runs one version or many. */
@NullMarked
package io.althing.serving.onnx;

import org.jspecify.annotations.NullMarked;
