package dev.parley.http.message;

import java.io.IOException;

/** The rest of a body cannot be read, although the client is there and can be told why. */
public final class BodyFailure extends IOException {
    private static final long serialVersionUID = 1;

    private final transient Problem problem;

    public BodyFailure(Problem problem) {
        super(problem.detail(), problem);
        this.problem = problem;
    }

    Problem problem() {
        return problem;
    }
}
