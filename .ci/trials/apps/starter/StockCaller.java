package stock;

import dev.parley.client.ParleyClient;
import java.io.IOException;
import java.net.Socket;

/** Keeps connecting to each listed port of a service, and prints the result of every attempt. */
public class StockCaller {
    public static void main(String[] args) throws InterruptedException {
        var ports = ParleyClient.fromEnvironment().instances(args[0]);
        while (true) {
            for (String port : ports.get()) {
                try (var socket = new Socket("127.0.0.1", Integer.parseInt(port))) {
                    System.out.println("connected " + socket.getPort());
                } catch (IOException failure) {
                    System.out.println("refused " + port + ": " + failure);
                }
            }
            Thread.sleep(100);
        }
    }
}
