namespace ActorCluster.Bench;

/// <summary>The text of <c>--help</c>: what all benchmarks share, and the method of each.</summary>
internal static class Help
{
    private const string Common = """
        NAME is a benchmark, 'all', or 'list' to print all names. NAME --help explains one benchmark.

          --seconds S     the length of one measurement
          --runs R        the number of measurements, of which the medians are reported
          --warm-up S     seconds of load before the first measurement
          --postgres      use PostgreSQL, where the benchmark has no second name for that
          --no-index      turn off the search index, which is on by default
          --server FILE   start the Cluster.Sample.dll of another build. office, silence and idle-node also take the
                          Server.dll of the template, which bench/template.sh publishes.
          --json          print nothing but lines of JSON

        In the output, 'value' is the result, 'yardstick' is that of the baseline or the other system, and 'ratio' is
        the median of value / yardstick over the pairs of runs.

        Benchmarks start their own servers. Those with 'postgres' in their name or arguments, feed, restore, nodes,
        notice-rows and room-deletion need PostgreSQL, with initdb on the PATH or below /usr/lib/postgresql. chat,
        chat-postgres, backplane and backplane-slow need redis-server, and files-s3 needs SeaweedFS (weed). Release
        builds use precompiled Akka.NET and database drivers, as a published server does.

        bench/against.sh runs a benchmark alternately on the working tree and on another commit, and prints the ratio.
        """;

    /// <summary>Each text, under the names of the benchmarks that it describes.</summary>
    private static readonly Dictionary<string, string> s_methods = new(StringComparer.Ordinal)
    {
        ["office office-room"] = """
            WebSocket clients send the same commands as the sample's chat page, which a browser test checks. Opening a
            room also loads its history, description, pinned messages and missing display names.

            In office, each user is in six rooms of 5 members, eight of 20, five of 50 and one of 200. Together they
            send 100 messages a second, each one second after its typing indicator. Each user reads the open room to
            its end, watches the presence of 20 users, and changes rooms once a minute. Each device reconnects once in
            ten minutes. At the end, a node is killed.

            In office-room, 200 users on one node share 20 rooms with 90 unread messages each. All look at one room
            that gets 10 messages a second, and none types, changes rooms or reconnects.

            Both measure the CPU time of the nodes and the database for one delivery, without the clients' own. They
            alternate with a baseline in which the same connections only send and receive the same messages, so the
            ratio shows what the page's other commands cost. Lower is better.

              --users N    2,000 by default; half have a second device, on another node, that shows no room
              --unread N   unread messages in each room at the start, 10 by default; one in twenty has a mention
              --kill K     the node to kill; by default the one that started last
              --inbox      receipts are on, and a webhook gets the notices of mentions
              --statements with --postgres, print the costliest statements of each run with pages, and of the return

              cores               node_cores and database_cores together
              busy                the share of all cores in use, the clients' included; above 0.85 they are saturated
              return_ms           the time until the killed node's last client has its list and open room again
              return_entries      the entries of its list that a returning client receives, on average
              failed              rejected commands; each is printed to standard error
              rejected_messages   the messages among them
              missing             deliveries of accepted messages still missing after 10 s without progress
            """,
        ["notice-rows room-deletion"] = """
            Both use one node on PostgreSQL. notice-rows sends 100 messages to a private room of 100 members and to one
            of 10,000. It counts all rows that are written until 12 s after the last notice, including the node's
            periodic ones. room-deletion deletes a room with 100,000 messages and 1,000 files, kills the node half-way
            through the removal, and counts the rows that are left.
            """,
        ["chat chat-postgres backplane"] = """
            WebSocket clients chat on three nodes, and each sender sends its next message when it has received its
            previous one. The other system is SignalR with a Redis backplane, on as many nodes and with the same runtime
            settings. They run alternately, and each run starts one anew. CPU time includes servers, Redis and clients.
            The same runs measure a light load of 200 messages a second, or 10 a second for the shape large.

            In chat, only ActorCluster stores messages, in SQLite. In chat-postgres, both store them in PostgreSQL. Only
            ActorCluster keeps a search index. In backplane, one SignalR hub runs over either backplane, and the cluster
            has Akka.NET's default settings.

              --shape small    250 rooms of 4 members, 512 senders
              --shape medium   10 rooms of 100 members, 512 senders
              --shape large    1 room of 2,000 members, 64 senders
              --alone          without the other system

              kept_up, peer_kept_up   below 1 if that system rejected messages or failed to deliver some
            """,
        ["backplane-slow"] = """
            Sends 300 messages of 8 KB a second to a group of 12 clients, and then adds a client that does not read.
            Both backplanes eventually close that client.
            """,
        ["backplane-groups"] = """
            Measures the bookkeeping of groups on three nodes in one process, with --connections and with ten times as
            many. Each connection has no socket, gets a user id, and joins a group of ten and a group of all. Each of
            these changes waits until all nodes know of it.
            """,
        ["idle-client"] = "Connects 15,000 idle clients in rooms of 100, and measures the server's resident memory.",
        ["idle-node silence"] = """
            The pages of office chat on three nodes for three seconds. In idle-node, their 20 users then disconnect. In
            silence, all stay connected and check their links as browsers do. CPU time and thread wake-ups are measured
            for --runs times --seconds. Use --warm-up 60 or more, so that the JIT compiler has mostly finished.

              --users N       2,000 by default, which have 3,000 pages
            """,
        ["overload"] = """
            Measures the capacity of three nodes on SQLite, and then sends at twice that rate without waiting for
            replies. More may be delivered than that capacity, because its senders waited for their previous message.
            Latency counts from when a message was due, so it includes the senders' own delay (sender_delay_us).
            """,
        ["flood"] = """
            One user opens connections without end, while two others talk. The node has the default limits and the heap
            limit of a 1 GiB container. On each connection, the user asks for pages of history and reads none, or sends
            a megabyte of a hello and never its end, or opens streamed messages of the greatest length and ends none.
            An idle connection does not count against the node's budget for buffers.
            """,
        ["persist-sqlite persist-postgres persist-shared"] = """
            Callers (--callers) of IChatRooms inside a node's process send messages of 60 characters to rooms (--rooms),
            one after the other. A message counts once it is on disk and its caller has the reply. The baseline is one
            database connection that inserts 100 rows a commit into the same table. In persist-shared, three processes
            write to one SQLite file. To see what the search index costs, run with and without --no-index.
            """,
        ["journal journal-postgres"] = """
            The same plain persistent actors run alternately on ActorCluster's plugins and on stock
            Akka.Persistence.Sql, in one process without a cluster. Each side has its own SQLite file or PostgreSQL
            schema, and every commit waits for the disk.

            First, actors (--callers) each persist events of 100 bytes, one after the other. Then a tenth as many actors
            as --messages start at once (10,000 by default). Each looks for a snapshot, finds none, and replays 10
            events. The fields for that are recoveries, recovery_yardstick and recovery_ratio.

            The stock plugins have their defaults, plus what their documentation advises: an exact provider name, one
            writer on SQLite, and batch-size = 500. On SQLite they also get WAL mode, and reads that take no write lock.
            SQLite's driver is synchronous, so the stock journal still commits most events one by one there.
            """,
        ["entities entities-postgres"] = """
            Callers (--callers) on the first node send deposits to accounts (--rooms) on several processes (--nodes).
            Two clusters alternate, each with its own database, the same logic and 64 shards, and reply after the
            commit. Ours calls IEntities.SendAsync, over TLS and with idempotent retries. The stock one asks a
            ReceivePersistentActor without TLS or retries. It has the plugins of the benchmark journal, a
            System.Text.Json serializer in place of the slower default, and a snapshot every 1,000 events.

            The benchmark fails unless each account has exactly the number and the sum of its acknowledged deposits. On
            PostgreSQL the ratio depends on the processor, because on a slow one the JIT compiler is still at work.
            """,
        ["effects"] = """
            On three nodes, each caller sends a command whose effect deposits into another entity, and waits for that by
            ListenAsync. The baseline sends the same two commands directly, and needs no subscription. The benchmark
            fails unless each effect has arrived exactly once.

            For the latency, one caller alternates between the two ways. The time runs from the reply to the first
            command until the second commit is known: by its event for an effect, and by its reply for a command.
            """,
        ["find"] = """
            Looks up 50 entities by a key, alternately among 1,000,000 and among 100,000. Half of the look-ups get all
            entities of one customer, and half a random page of a key that all entities have. The key rows are written
            directly, because a look-up reads nothing else.
            """,
        ["feed feed-slow"] = """
            In feed, a handler that does nothing receives the events that the callers of persist-postgres write. A delay
            runs from when the room accepted the message. In feed-slow, on SQLite, the handler takes 20 s for each
            message of one room, which gets 100 a second. Twenty other rooms get another 100 a second together.
            """,
        ["stream stream-load stream-kill"] = """
            In stream and stream-load, a message has 300 pieces of 20 characters, written over 10 s. Server code writes
            it on one node, and a WebSocket client reads it from another, all in one process on SQLite. Bytes include
            frame headers and the final text. stream-load has 200 messages at once, in 200 rooms and then in one.

            In stream-kill, a message is written by HTTP and read on each of three nodes, which are killed in turn. The
            result is the longest pause, and all readers must end with the same text.
            """,
        ["search erasure"] = """
            search generates a million messages (--messages) in 1,000 rooms. Their words follow Zipf's law, and a tenth
            of the messages are Japanese. A user who is in 100 of the rooms asks for 20 results, 100 times for each kind
            of search. erasure erases a user with 100,000 messages in 1,000 rooms, and half-way kills the node that does
            the work.
            """,
        ["long-history"] = """
            The tool imports 30 million messages (--messages) into 1,000 rooms: first a tenth, and then the rest. That
            takes 20 minutes and 20 GB. After each import, a new node answers the same requests. The figure is the
            largest ratio of their median times.

              open             loading a room, and reading its last 50 events
              list             the inbox of a user who is in 100 rooms
              *_word           that user's search for 20 results; unknown_word finds none
              export, erasure  of a user who wrote 100 of the last 3,000 messages in each of ten rooms
            """,
        ["import import-live import-kills"] = """
            The tool imports a million messages (--messages) in 1,000 rooms while a node runs.

            import measures until all are searchable. Its baseline restores a backup of the same messages, and then
            builds the index. import-live measures a user who sends a message every 10 ms, beside the import and without
            it. import-kills kills the tool and the node at random until a run finishes. It then exports, imports into
            another database, and exports again.

              tool_mb     the tool's peak memory
              identical   1 if both exports are the same
            """,
        ["files files-s3"] = """
            Uploads a file (--megabytes) through one node's HTTP API, and downloads it again. The baseline writes and
            reads the same bytes directly in the store. Its read from a folder comes from the operating system's cache,
            which is faster than any socket. The node also computes the SHA-256, and checksums in both directions.
            """,
        ["rooms"] = """
            Starts one node on a database of inactive rooms (--rooms, --messages). In a first round, 64 callers activate
            10,000 rooms by sending a message to each. A second round activates 10,000 others, whose rows lie next to
            those of the first round.
            """,
        ["failover failover-postgres failover-frozen stop move"] = """
            Users send messages in 48 rooms while a node is killed, stops or joins. The result is the time until every
            user has had a reply in each of their rooms.

              --kill K    the node to affect, 1 for the oldest; by default a different one in each run
              --awake N   give each node N active rooms with a subscriber, and send to each room of the killed node
              --peer      also measure plain Akka.NET with its default settings
            """,
        ["drain"] = """
            Drains a node with rooms (--rooms) of ten members, with a deadline of 30 s. It measures the time until the
            node is empty, and the longest wait in an active room, also if the drain is cancelled half-way.
            """,
        ["placement"] = """
            Simulates five nodes with the sizes of real meetings (--input). At the busiest moment the nodes are three
            quarters full, and each meeting's participants arrive over five minutes. A figure is the highest load on any
            node divided by that of an even spread, for the worst of --runs seeds. Below half load, the default policy
            moves no conference, so the spread is less even. The benchmark also simulates media relays in three zones,
            and a conference that needs twice a node's capacity.
            """,
    };

    /// <summary>Returns the common help, followed by the method of each benchmark among the arguments.</summary>
    public static string For(string[] arguments) =>
        string.Join(
            "\n\n",
            s_methods
                .Where(method => method.Key.Split(' ').Intersect(arguments).Any())
                .Select(method => method.Value)
                .Prepend($"{BenchOptions.Usage}\n\n{Common}")
        );
}
