// A Raft server that answers and votes, but never stands for election. See ../README.md.
import com.google.gson.Gson;
import java.util.*;

public class Server {
    static class Input { String type; int id, seed, ms, from, term; int[] peers; }

    final int id;
    final int[] peers;
    final Random random;
    String role = "follower";
    int term = 0, votedFor = 0;  // 0: for nobody.

    Server(Input start) { id = start.id; peers = start.peers; random = new Random(start.seed); }

    Map<String, Object> step(Input got) {
        var send = new ArrayList<Map<String, Object>>();
        if (got.term > term) { role = "follower"; term = got.term; votedFor = 0; }
        if (got.type.equals("RequestVote")) {
            boolean granted = got.term == term && (votedFor == 0 || votedFor == got.from);
            if (granted) votedFor = got.from;
            send.add(Map.of("type", "RequestVoteReply", "to", got.from, "term", term, "voteGranted", granted));
        } else if (got.type.equals("tick")) {
            // Begin here: got.ms have passed. Is it time for an election?
        }
        return Map.of("role", role, "term", term, "send", send);
    }

    public static void main(String[] arguments) {
        var gson = new Gson();
        Server server = null;
        for (var lines = new Scanner(System.in); lines.hasNextLine();) {
            Input got = gson.fromJson(lines.nextLine(), Input.class);
            if (got.type.equals("start")) server = new Server(got);
            System.out.println(gson.toJson(server.step(got)));
        }
    }
}
