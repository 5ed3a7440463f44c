import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.FileChannel;
import java.util.concurrent.Executors;

/** Sells three seats. A buyer who asks again gets the same answer. */
public class Shop {
  private static final File SALES = new File("/data/sales");

  private static synchronized String answerTo(String path) throws IOException {
    if (path.equals("/sold")) {
      return String.valueOf(SALES.list().length);
    }
    File sale = new File(SALES, new File(path).getName());
    if (SALES.list().length < 3) {
      sale.createNewFile();
    }
    try (FileChannel folder = FileChannel.open(SALES.toPath())) {
      folder.force(true);
    }
    return sale.exists() ? "sold" : "sold out";
  }

  private static void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      byte[] answer = answerTo(exchange.getRequestURI().getPath()).getBytes();
      exchange.sendResponseHeaders(200, answer.length);
      exchange.getResponseBody().write(answer);
    }
  }

  public static void main(String[] arguments) throws IOException {
    HttpServer server = HttpServer.create(new InetSocketAddress(8000), 0);
    server.createContext("/", Shop::serve);
    server.setExecutor(Executors.newCachedThreadPool());
    server.start();
  }
}
