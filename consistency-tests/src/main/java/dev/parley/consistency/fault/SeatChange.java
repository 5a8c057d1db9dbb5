package dev.parley.consistency.fault;

import dev.parley.consistency.cluster.Machine;
import java.util.List;
import java.util.Random;
import java.util.Set;

/** One change of the voters, as an operator requests it. */
sealed interface SeatChange {

    /** The nodes whose votes change. */
    List<Machine> nodes();

    /** Returns the path of the request, with a further query parameter. */
    String pathWith(String parameter);

    void applyTo(Set<String> voters);

    /** Returns a promotion, a demotion and a replacement, in one of the orders after which the same nodes vote as before. */
    static List<SeatChange> roundTrip(Machine voter, Machine spare, Random random) {
        return switch (random.nextInt(4)) {
            case 0 -> List.of(new Promotion(spare), new Demotion(voter), new Replacement(spare, voter));
            case 1 -> List.of(new Demotion(voter), new Promotion(spare), new Replacement(spare, voter));
            case 2 -> List.of(new Replacement(voter, spare), new Promotion(voter), new Demotion(spare));
            default -> List.of(new Replacement(voter, spare), new Demotion(spare), new Promotion(voter));
        };
    }

    record Promotion(Machine node) implements SeatChange {
        @Override
        public List<Machine> nodes() {
            return List.of(node);
        }

        @Override
        public String pathWith(String parameter) {
            return "/v1/members/" + node.name() + ":promote?" + parameter;
        }

        @Override
        public void applyTo(Set<String> voters) {
            voters.add(node.name());
        }

        @Override
        public String toString() {
            return "promote " + node.name();
        }
    }

    record Demotion(Machine node) implements SeatChange {
        @Override
        public List<Machine> nodes() {
            return List.of(node);
        }

        @Override
        public String pathWith(String parameter) {
            return "/v1/members/" + node.name() + ":demote?" + parameter;
        }

        @Override
        public void applyTo(Set<String> voters) {
            voters.remove(node.name());
        }

        @Override
        public String toString() {
            return "demote " + node.name();
        }
    }

    record Replacement(Machine former, Machine successor) implements SeatChange {
        @Override
        public List<Machine> nodes() {
            return List.of(former, successor);
        }

        @Override
        public String pathWith(String parameter) {
            return "/v1/members/" + former.name() + ":replace?by=" + successor.name() + "&" + parameter;
        }

        @Override
        public void applyTo(Set<String> voters) {
            voters.remove(former.name());
            voters.add(successor.name());
        }

        @Override
        public String toString() {
            return "replace " + former.name() + " by " + successor.name();
        }
    }
}
