package dev.parley.http.cli.cert;

/** Why there are no certificates, in a sentence for the one who asked for them. */
public final class CertFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    CertFailure(String message) {
        super(message);
    }
}
