package dev.parley.coordination.outgoing;

/**
 * What a service answered, in HTTP/1.1 or 1.0.
 *
 * @param body its first part when it was longer than asked for
 */
public record OutgoingAnswer(int status, byte[] body) {
    public boolean isGood() {
        return status / 100 == 2;
    }
}
