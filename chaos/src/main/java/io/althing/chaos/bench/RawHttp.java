package io.althing.chaos.bench;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import javax.net.SocketFactory;

/** A connection that sends prepared requests in turn, as cheaply as can be, so that the generator takes little from the server. */
final class RawHttp implements ClosedLoop.Caller {
    private final Socket socket;
    private final OutputStream out;
    private final InputStream in;
    private final List<byte[]> requests;
    private int next;

    /** @param first which of the requests is sent first */
    RawHttp(SocketFactory wire, int port, List<byte[]> requests, int first) throws IOException {
        this.socket = wire.createSocket(InetAddress.getLoopbackAddress(), port);
        socket.setTcpNoDelay(true);
        this.out = socket.getOutputStream();
        this.in = new BufferedInputStream(socket.getInputStream());
        this.requests = requests;
        this.next = first % requests.size();
    }

    /** The bytes of a POST of JSON. */
    static byte[] post(String path, String unit, String body) {
        return ("POST " + path + " HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nx-althing-unit: "
                + unit + "\r\nContent-Length: " + body.length() + "\r\n\r\n" + body)
                .getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    public void ask() throws IOException {
        exchange(requests.get(next));
        next = (next + 1) % requests.size();
    }

    /** The body of the answer, which must be a success. */
    byte[] exchange(byte[] request) throws IOException {
        out.write(request);
        String status = line();
        int length = 0;
        for (String header = line(); !header.isEmpty(); header = line()) {
            String lower = header.toLowerCase(Locale.ROOT);
            if (lower.startsWith("content-length:")) {
                length = Integer.parseInt(lower.substring("content-length:".length()).trim());
            }
        }
        byte[] body = in.readNBytes(length);
        if (!status.startsWith("HTTP/1.1 200")) {
            throw new IOException(
                    "the server answers '" + status + "': " + new String(body, StandardCharsets.UTF_8));
        }
        return body;
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder(64);
        for (int c = in.read(); c != '\n'; c = in.read()) {
            if (c < 0) {
                throw new EOFException("the server closed the connection");
            }
            if (c != '\r') {
                line.append((char) c);
            }
        }
        return line.toString();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
