// The C library libraft behind the lines of raftarium test: they are its raft_io and its raft_fsm.
#include <jansson.h>
#include <raft.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

// The library has renamed its types of messages, but kept their numbers.
enum { APPEND = 1, APPEND_REPLY, VOTE, VOTE_REPLY, INSTALL };

// No callback may run within its own request, so it waits here. One of the four is set.
struct completion {
    struct raft_io_send* send;
    struct raft_io_append* append;
    struct raft_io_snapshot_put* put;
    struct raft_io_snapshot_get* get;
};

static struct {
    struct raft raft;
    struct raft_io io;
    struct raft_fsm fsm;
    raft_io_tick_cb tick;
    raft_io_recv_cb receive;
    raft_id servers;
    raft_time now;
    raft_index applied;
    json_t* disk;
    struct completion waiting[256];
    size_t waiting_count;
} s;
static json_t* out;

static const char* const addresses[] = {"", "1", "2", "3", "4", "5", "6", "7", "8", "9"};

static void check(int error) {
    if (error == 0) return;
    fprintf(stderr, "%s\n", raft_strerror(error));
    exit(1);
}

static json_t* get(json_t* object, const char* key) {
    return json_object_get(object, key);
}
static raft_index number(json_t* object, const char* key) {
    return json_integer_value(get(object, key));
}
static bool is(json_t* got, const char* type) {
    return strcmp(json_string_value(get(got, "type")), type) == 0;
}

static struct raft_buffer buffer(json_t* text) {
    const size_t size = json_string_length(text) + 1;
    return (struct raft_buffer){strcpy(raft_malloc(size), size > 1 ? json_string_value(text) : ""),
                                size};
}

static int later(struct completion completion) {
    check(s.waiting_count < sizeof s.waiting / sizeof *s.waiting ? 0 : RAFT_TOOMANY);
    s.waiting[s.waiting_count++] = completion;
    return 0;
}

static struct raft_configuration members(void) {
    struct raft_configuration all;
    raft_configuration_init(&all);
    for (raft_id id = 1; id <= s.servers; ++id)
        check(raft_configuration_add(&all, id, addresses[id], RAFT_VOTER));
    return all;
}

// The first entry of every log is the configuration, which Raftarium takes for a no-op.
static struct raft_entry* entries_in(raft_index after, json_t* list) {
    enum { ROOM = 256 };  // For each entry: the library frees them as one batch.
    const size_t count = json_array_size(list);
    if (count == 0) return NULL;
    struct raft_entry* entries = raft_calloc(count, sizeof *entries);
    char* batch = raft_calloc(count, ROOM);
    for (size_t i = 0; i < count; ++i) {
        json_t* command = get(json_array_get(list, i), "command");
        struct raft_buffer content;
        if (after + i == 0) {
            struct raft_configuration all = members();
            check(raft_configuration_encode(&all, &content));
            raft_configuration_close(&all);
            entries[i].type = RAFT_CHANGE;
        } else {
            content = buffer(command);
            entries[i].type = json_is_string(command) ? RAFT_COMMAND : RAFT_BARRIER;
        }
        entries[i].term = number(json_array_get(list, i), "term");
        entries[i].buf =
            (struct raft_buffer){memcpy(batch + i * ROOM, content.base, content.len), content.len};
        entries[i].batch = batch;
        raft_free(content.base);
    }
    return entries;
}

static json_t* with_entries(json_t* list, const struct raft_entry* entries, unsigned count) {
    for (unsigned i = 0; i < count; ++i) {
        const char* command = entries[i].type == RAFT_COMMAND ? entries[i].buf.base : NULL;
        json_array_append_new(list,
                              json_pack("{sI ss?}", "term", entries[i].term, "command", command));
    }
    return list;
}

// ---- The disk ----

static raft_index base(void) {
    return number(get(s.disk, "snapshot"), "lastIncludedIndex");
}
static json_t* entry_at(raft_index index) {
    return json_array_get(get(s.disk, "log"), index - base() - 1);
}

static int keep(const char* key, json_t* value) {
    json_object_set(s.disk, key, value);
    return json_object_set_new(get(out, "keep"), key, value);
}

// Of the log, only the entries from `first` to before `end`.
static int keep_part(raft_index first, raft_index end) {
    json_t* log = json_array();
    for (; first < end && entry_at(first) != NULL; ++first) json_array_append(log, entry_at(first));
    return keep("log", log);
}

static void keep_snapshot(raft_index index, raft_term term, const char* data, bool with_log) {
    keep_part(index + 1, with_log ? ~0ULL : 0);
    keep("snapshot", json_pack("{sI sI ss}", "lastIncludedIndex", index, "lastIncludedTerm", term,
                               "data", data));
}

static struct raft_snapshot* kept_snapshot(void) {
    if (base() == 0) return NULL;
    json_t* kept = get(s.disk, "snapshot");
    struct raft_snapshot* snapshot = raft_malloc(sizeof *snapshot);
    *snapshot = (struct raft_snapshot){base(), number(kept, "lastIncludedTerm"),        members(),
                                       1,      raft_malloc(sizeof(struct raft_buffer)), 1};
    snapshot->bufs[0] = buffer(get(kept, "data"));
    return snapshot;
}

static int io_load(struct raft_io*, raft_term* term, raft_id* vote, struct raft_snapshot** snapshot,
                   raft_index* first, struct raft_entry** entries, size_t* count) {
    *term = number(s.disk, "currentTerm");
    *vote = number(s.disk, "votedFor");
    *snapshot = kept_snapshot();
    *first = base() + 1;
    *entries = entries_in(base(), get(s.disk, "log"));
    *count = json_array_size(get(s.disk, "log"));
    return 0;
}

static int io_set_vote(struct raft_io*, raft_id id) {
    return keep("votedFor", json_integer(id));
}
static int io_set_term(struct raft_io* io, raft_term term) {
    return keep("currentTerm", json_integer(term)) || io_set_vote(io, 0);
}
static int io_truncate(struct raft_io*, raft_index index) {
    return keep_part(base() + 1, index);
}

static int io_append(struct raft_io*, struct raft_io_append* request,
                     const struct raft_entry* entries, unsigned count, raft_io_append_cb done) {
    keep("log", with_entries(json_copy(get(s.disk, "log")), entries, count));
    request->cb = done;
    return later((struct completion){.append = request});
}

// A leader's: no test run is long enough for the library to take one itself.
static int io_snapshot_put(struct raft_io*, unsigned, struct raft_io_snapshot_put* request,
                           const struct raft_snapshot* snapshot, raft_io_snapshot_put_cb done) {
    const char* data = snapshot->bufs[0].base;
    keep_snapshot(snapshot->index, snapshot->term, data, false);
    s.applied = snapshot->index;
    json_array_append_new(get(out, "apply"),
                          json_pack("{sI ss}", "index", s.applied, "data", data));
    request->cb = done;
    return later((struct completion){.put = request});
}

static int io_snapshot_get(struct raft_io*, struct raft_io_snapshot_get* request,
                           raft_io_snapshot_get_cb done) {
    request->cb = done;
    return later((struct completion){.get = request});
}

// ---- The network ----

static json_t* message_out(const struct raft_message* m) {
    if (m->type == (int)VOTE) {
        const struct raft_request_vote* v = &m->request_vote;
        return json_pack("{ss sI sI sI}", "type", "RequestVote", "term", v->term, "lastLogIndex",
                         v->last_log_index, "lastLogTerm", v->last_log_term);
    }
    if (m->type == (int)VOTE_REPLY) {
        const struct raft_request_vote_result* r = &m->request_vote_result;
        return json_pack("{ss sI sb}", "type", "RequestVoteReply", "term", r->term, "voteGranted",
                         r->vote_granted);
    }
    if (m->type == (int)APPEND) {
        const struct raft_append_entries* a = &m->append_entries;
        return json_pack("{ss sI sI sI so sI}", "type", "AppendEntries", "term", a->term,
                         "prevLogIndex", a->prev_log_index, "prevLogTerm", a->prev_log_term,
                         "entries", with_entries(json_array(), a->entries, a->n_entries),
                         "leaderCommit", a->leader_commit);
    }
    if (m->type == (int)APPEND_REPLY) {
        const struct raft_append_entries_result* r = &m->append_entries_result;
        return json_pack("{ss sI sb sI sI}", "type", "AppendEntriesReply", "term", r->term,
                         "success", r->rejected == 0, "rejected", r->rejected, "matchIndex",
                         r->last_log_index);
    }
    const struct raft_install_snapshot* i = &m->install_snapshot;
    return json_pack("{ss sI sI sI ss}", "type", "InstallSnapshot", "term", i->term,
                     "lastIncludedIndex", i->last_index, "lastIncludedTerm", i->last_term, "data",
                     i->data.base);
}

static int io_send(struct raft_io*, struct raft_io_send* request,
                   const struct raft_message* message, raft_io_send_cb done) {
    json_t* sent = message_out(message);
    json_object_set_new(sent, "to", json_integer(message->server_id));
    json_array_append_new(get(out, "send"), sent);
    request->cb = done;
    return later((struct completion){.send = request});
}

static void receive(json_t* got) {
    const raft_id from = number(got, "from");
    const raft_term term = number(got, "term");
    struct raft_message m = {.server_id = from, .server_address = addresses[from]};
    if (is(got, "RequestVote")) {
        m.type = VOTE;
        m.request_vote = (struct raft_request_vote){.term = term,
                                                    .candidate_id = from,
                                                    .last_log_index = number(got, "lastLogIndex"),
                                                    .last_log_term = number(got, "lastLogTerm")};
    } else if (is(got, "RequestVoteReply")) {
        m.type = VOTE_REPLY;
        m.request_vote_result = (struct raft_request_vote_result){
            .term = term, .vote_granted = json_is_true(get(got, "voteGranted"))};
    } else if (is(got, "AppendEntries")) {
        m.type = APPEND;
        m.append_entries = (struct raft_append_entries){
            .term = term,
            .prev_log_index = number(got, "prevLogIndex"),
            .prev_log_term = number(got, "prevLogTerm"),
            .leader_commit = number(got, "leaderCommit"),
            .entries = entries_in(number(got, "prevLogIndex"), get(got, "entries")),
            .n_entries = json_array_size(get(got, "entries"))};
    } else if (is(got, "AppendEntriesReply")) {
        m.type = APPEND_REPLY;
        m.append_entries_result =
            (struct raft_append_entries_result){.term = term,
                                                .rejected = number(got, "rejected"),
                                                .last_log_index = number(got, "matchIndex")};
    } else {
        m.type = INSTALL;
        m.install_snapshot =
            (struct raft_install_snapshot){.term = term,
                                           .last_index = number(got, "lastIncludedIndex"),
                                           .last_term = number(got, "lastIncludedTerm"),
                                           .conf = members(),
                                           .conf_index = 1,
                                           .data = buffer(get(got, "data"))};
    }
    s.receive(&s.io, &m);
}

// ---- The rest of its world ----

static int io_init(struct raft_io*, raft_id, const char*) {
    return 0;
}
static void io_close(struct raft_io* io, raft_io_close_cb done) {
    done(io);
}
static raft_time io_time(struct raft_io*) {
    return s.now;
}
static int io_random(struct raft_io*, int low, int high) {
    return low + rand() % (high - low);
}

static int io_start(struct raft_io*, unsigned, raft_io_tick_cb tick, raft_io_recv_cb on_message) {
    s.tick = tick;
    s.receive = on_message;
    return 0;
}

// The state machine is Raftarium, which finish() tells what has been applied.
static int fsm_apply(struct raft_fsm*, const struct raft_buffer*, void**) {
    return 0;
}
static int fsm_restore(struct raft_fsm*, struct raft_buffer* data) {
    raft_free(data->base);
    return 0;
}

static void proposed(struct raft_apply* request, int, void*) {
    free(request);
}

// ---- The inputs ----

static void start(json_t* got) {
    if (s.disk != NULL) raft_close(&s.raft, NULL);
    json_decref(s.disk);
    memset(&s, 0, sizeof s);
    srand(number(got, "seed"));
    s.servers = json_array_size(get(got, "peers")) + 1;
    s.disk = json_incref(get(got, "disk"));
    s.applied = base();
    if (json_object_size(s.disk) == 0) {  // As raft_bootstrap leaves it.
        keep("currentTerm", json_integer(1));
        keep("log", json_pack("[{si}]", "term", 1));
    }
    s.io = (struct raft_io){.version = 1,
                            .init = io_init,
                            .close = io_close,
                            .load = io_load,
                            .start = io_start,
                            .set_term = io_set_term,
                            .set_vote = io_set_vote,
                            .send = io_send,
                            .append = io_append,
                            .truncate = io_truncate,
                            .snapshot_put = io_snapshot_put,
                            .snapshot_get = io_snapshot_get,
                            .time = io_time,
                            .random = io_random};
    s.fsm = (struct raft_fsm){.version = 1, .apply = fsm_apply, .restore = fsm_restore};
    check(raft_init(&s.raft, &s.io, &s.fsm, number(got, "id"), addresses[number(got, "id")]));
    raft_set_election_timeout(&s.raft, 150);
    raft_set_heartbeat_timeout(&s.raft, 50);
    raft_set_install_snapshot_timeout(&s.raft, 100);
    check(raft_start(&s.raft));
}

static void step(json_t* got) {
    if (is(got, "start")) {
        start(got);
    } else if (is(got, "tick")) {
        s.now += number(got, "ms");
        s.tick(&s.io);
    } else if (is(got, "command")) {
        if (raft_state(&s.raft) != RAFT_LEADER) return;
        const struct raft_buffer command = buffer(get(got, "command"));
        check(raft_apply(&s.raft, calloc(1, sizeof(struct raft_apply)), &command, 1, proposed));
    } else if (is(got, "snapshot")) {
        // The library cannot be told to take one now. It finds this one at its next start.
        const raft_index index = number(got, "index");
        keep_snapshot(index, number(entry_at(index), "term"), json_string_value(get(got, "data")),
                      true);
    } else {
        receive(got);
    }
}

static void finish(void) {
    for (const struct completion* c = s.waiting; c < s.waiting + s.waiting_count; ++c) {
        if (c->send != NULL && c->send->cb != NULL) c->send->cb(c->send, 0);
        if (c->append != NULL) c->append->cb(c->append, 0);
        if (c->put != NULL) c->put->cb(c->put, 0);
        if (c->get != NULL) c->get->cb(c->get, kept_snapshot(), 0);
    }
    s.waiting_count = 0;
    while (s.applied < raft_last_applied(&s.raft)) {
        s.applied += 1;
        json_array_append_new(get(out, "apply"),
                              json_pack("{sI sO?}", "index", s.applied, "command",
                                        get(entry_at(s.applied), "command")));
    }
    static const char* const roles[] = {"unavailable", "follower", "candidate", "leader"};
    json_object_set_new(out, "role", json_string(roles[raft_state(&s.raft)]));
    json_object_set_new(out, "term", json_integer(s.raft.current_term));
}

int main(void) {
    for (json_t* got; (got = json_loadf(stdin, JSON_DISABLE_EOF_CHECK, NULL)) != NULL;) {
        out = json_pack("{s{} s[] s[]}", "keep", "send", "apply");
        step(got);
        finish();
        json_dumpf(out, stdout, JSON_COMPACT);
        puts("");
        fflush(stdout);
        json_decref(out);
        json_decref(got);
    }
}
