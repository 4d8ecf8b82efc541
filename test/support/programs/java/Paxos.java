import java.io.*;
import java.nio.charset.StandardCharsets;
import java.util.*;
import java.util.regex.*;
import java.util.stream.Collectors;

/** Both roles, written from the handout with no JSON library. Strings keep their quotes, because values are opaque. */
public class Paxos {
  static final Pattern TOKEN = Pattern.compile("\"(?:[^\"\\\\]|\\\\.)*\"|[\\w.+-]+|[\\[\\]{}]");

  /** A JSON value: a token, or an object's fields, or a list's items. */
  record Json(String token, Map<String, Json> fields, List<Json> items) {
    static Json read(Iterator<String> tokens) {
      Json json = new Json(tokens.next(), new HashMap<>(), new ArrayList<>());
      if (!json.is("{") && !json.is("[")) return json;
      for (Json next = read(tokens); !next.is("}") && !next.is("]"); next = read(tokens)) {
        if (json.is("{")) json.fields.put(next.token, read(tokens));
        else json.items.add(next);
      }
      return json;
    }

    boolean is(String text) { return token.equals(text); }
    Json get(String name) { return fields.get('"' + name + '"'); }
    String text(String name) { return get(name).token; }
    long number(String name) { return Long.parseLong(text(name)); }
  }

  record Pair(long n, String value) {
    static Pair of(Json json) { return json.is("null") ? null : new Pair(json.number("n"), json.text("value")); }
    @Override public String toString() { return "{\"n\":" + n + ",\"value\":" + value + "}"; }
  }

  interface Role {
    String answer(String type, Json message);
  }

  static String message(String to, String type, long n, String more) {
    return "{\"to\":" + to + ",\"type\":\"" + type + "\",\"n\":" + n + more + "}";
  }

  static class Acceptor implements Role {
    long promised;
    Pair accepted;

    Acceptor(Json init) {
      Json stored = init.get("stored");
      if (stored.is("null")) return;
      promised = stored.number("promised");
      accepted = Pair.of(stored.get("accepted"));
    }

    public String answer(String type, Json request) {
      long n = request.number("n");
      String from = request.text("from"), reply;
      if (n < promised) reply = message(from, "reject", n, ",\"promised\":" + promised);
      else if (type.equals("prepare")) reply = message(from, "promise", n, ",\"accepted\":" + accepted);
      else {
        accepted = new Pair(n, request.text("value"));
        reply = message(from, "accepted", n, ",\"value\":" + accepted.value);
      }
      promised = Math.max(promised, n);
      return "{\"store\":{\"promised\":" + promised + ",\"accepted\":" + accepted + "},\"send\":[" + reply + "]}";
    }
  }

  static class Proposer implements Role {
    final Json init;
    final List<Json> acceptors;
    final Set<String> promises = new HashSet<>(), votes = new HashSet<>();
    long n, highest;
    Pair best;

    Proposer(Json init) {
      this.init = init;
      acceptors = init.get("acceptors").items;
      if (!init.get("stored").is("null")) highest = init.number("stored");
    }

    boolean isMajority(Set<String> ids) { return 2 * ids.size() > acceptors.size(); }

    String toAll(String type, String more) {
      return acceptors.stream().map(to -> message(to.token, type, n, more)).collect(Collectors.joining(",", "[", "]"));
    }

    public String answer(String type, Json reply) {
      if (type.equals("timeout")) {
        long first = init.number("first"), step = init.number("step");
        n = highest = first + (Math.floorDiv(highest - first, step) + 1) * step;
        promises.clear();
        votes.clear();
        best = new Pair(0, init.text("value"));
        return "{\"store\":" + n + ",\"send\":" + toAll("prepare", "") + "}";
      }
      if (type.equals("reject")) highest = Math.max(highest, reply.number("promised"));
      if (reply.number("n") != n) return "{}";
      if (type.equals("promise") && !isMajority(promises)) {
        promises.add(reply.text("from"));
        Pair report = Pair.of(reply.get("accepted"));
        if (report != null && report.n > best.n) best = report;
        if (isMajority(promises)) return "{\"send\":" + toAll("accept", ",\"value\":" + best.value) + "}";
      }
      boolean isChosen = type.equals("accepted") && votes.add(reply.text("from")) && isMajority(votes);
      return isChosen ? "{\"decide\":" + new Pair(n, best.value) + "}" : "{}";
    }
  }

  public static void main(String[] args) throws IOException {
    BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    Role role = null;
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      Json input = Json.read(TOKEN.matcher(line).results().map(MatchResult::group).iterator());
      String type = input.text("type").replace("\"", "");
      if (type.equals("init")) role = args[0].equals("acceptor") ? new Acceptor(input) : new Proposer(input);
      out.println(type.equals("init") ? "{}" : role.answer(type, input));
    }
  }
}
