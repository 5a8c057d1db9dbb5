package dev.parley.http.message;

/** Thrown by a {@link WebSocketHandler} to end its connection with a close frame. */
public final class WebSocketClosing extends RuntimeException {
    private static final long serialVersionUID = 1;

    public static final int NORMAL = 1000;
    public static final int STOPPING = 1001;
    public static final int UNSUPPORTED = 1003;
    public static final int POLICY = 1008;
    public static final int FAULT = 1011;
    public static final int OVERLOADED = 1013;

    private final int code;

    /** @param code one of RFC 6455, section 7.4.1 */
    public WebSocketClosing(int code, String reason) {
        super(reason, null, false, false);
        this.code = code;
    }

    public int code() {
        return code;
    }

    public String reason() {
        return getMessage();
    }
}
