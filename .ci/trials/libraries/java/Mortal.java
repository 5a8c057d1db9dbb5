import dev.parley.client.ClientSettings;
import dev.parley.client.ConfigBinding;
import dev.parley.client.ParleyClient;
import java.util.Scanner;

/** Ends as its input says. ../README.md describes it. */
public final class Mortal {
    public record Database(int pool) {}

    public static void main(String[] arguments) {
        ConfigBinding<Database> binding = client().app(arguments[0], "prod")
                .bind("db/", Database.class, next -> System.out.println("pool " + next.pool()));
        if (arguments[1].equals("plain")) {
            System.exit(work());
        }
        Runtime.getRuntime().addShutdownHook(new Thread(binding::close));
        int code;
        try (binding) {
            code = work();
        }
        System.exit(code);
    }

    static ParleyClient client() {
        String name = System.getenv("PARLEY_CLIENT").split(",")[0];
        return ParleyClient.of(ClientSettings.fromEnvironment().withName(name));
    }

    static int work() {
        return Integer.parseInt(new Scanner(System.in).nextLine());
    }
}
