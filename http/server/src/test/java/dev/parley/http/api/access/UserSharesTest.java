package dev.parley.http.api.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.parley.http.api.caller.UserLimit;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

final class UserSharesTest {
    private final AtomicBoolean enforced = new AtomicBoolean(true);
    private final UserShares shares = new UserShares(enforced::get);

    @Test
    void aUserHasSoManyAndAnotherNoticesNothing() {
        List<Runnable> taken = new ArrayList<>();
        for (int i = 0; i < UserLimit.WATCHES.max(); i++) {
            taken.add(shares.take("ann", UserLimit.WATCHES));
        }
        Problem refused = assertThrows(Problem.class, () -> shares.take("ann", UserLimit.WATCHES));
        assertEquals(ProblemType.TOO_MANY_OPEN, refused.type());
        shares.take("ann", UserLimit.CONNECTIONS).run();
        shares.take("eve", UserLimit.WATCHES).run();

        taken.getFirst().run();
        taken.getFirst().run();
        taken.add(shares.take("ann", UserLimit.WATCHES));
        assertThrows(Problem.class, () -> shares.take("ann", UserLimit.WATCHES), "one was given back, not two");

        enforced.set(false);
        taken.add(shares.take("ann", UserLimit.WATCHES));
        taken.forEach(Runnable::run);
        assertEquals(0, shares.count(), "nothing is kept of those who have nothing");
    }
}
