namespace ActorCluster.Releases;

/// <summary>What a recorded database of 0.2.1 or later must hold before any node has opened it, so that its answers prove something.</summary>
internal static class StoredRows
{
    private static readonly string[] s_rows =
    [
        "ac_erasure WHERE user_name = 'zoe' AND done = 1 AND messages = 2",
        "ac_feed_cursor WHERE name = 'webhook-archive' AND position > 2048 AND position < (SELECT max(ordering) FROM ac_journal)",
        "ac_usage WHERE node = 'node2'",
        "sample_session WHERE credential <> ''",
        "sample_session WHERE credential = ''",
        "sample_profile WHERE is_locked = 1",
        .. ((string[])["%support", "%handover", "%weekly", "direct/%max", "diary"]).Select(id =>
            $"ac_snapshot WHERE persistence_id LIKE '{id}'"
        ),
        .. ((string[])["room.pinned.v1", "room.blocked.v1", "room.data.v1"]).Select(manifest =>
            $"ac_journal WHERE manifest = '{manifest}'"
        ),
        .. """
            ac_audit ac_backup ac_block ac_controller ac_display_name ac_event ac_file ac_file_part ac_hidden ac_job ac_key ac_life ac_member
            ac_person ac_room_data ac_room_title ac_schedule ac_setting ac_tags sample_account sample_device sample_key
            """.Split([' ', '\n']),
    ];

    private static readonly string[] s_rowsOf030 =
    [
        "ac_draft",
        "ac_mention",
        "ac_search2_part",
        "ac_file_marker",
        "ac_file_owner",
        "ac_file_object WHERE store = 'folder' AND state = 'current'",
        .. ((string[])["entity/alarm/far", "entity/alarm/soon"]).Select(id =>
            $"ac_entity_timer WHERE persistence_id = '{id}'"
        ),
        .. ((string[])["%answers", "%all-hands", "entity/alarm/far"]).Select(id =>
            $"ac_snapshot WHERE persistence_id LIKE '{id}'"
        ),
    ];

    private static readonly string[] s_rowsOf040 =
    [
        "ac_effect",
        "ac_entity_key",
        "ac_entity_index",
        "ac_file_hash",
        "ac_stream_end",
        "ac_uncounted",
        "ac_notify WHERE level > 0",
        "ac_notify WHERE muted_until > 0",
        "ac_room_start WHERE deleted_seq > 0",
        "ac_journal WHERE manifest = 'room.tombstone.v1'",
        "ac_feed_cursor WHERE name LIKE '%reminders' AND position < (SELECT max(ordering) FROM ac_journal)",
        "ac_snapshot WHERE persistence_id LIKE '%ticket-0123456789abcdef'",
    ];

    private static readonly string[] s_rowsOf050 =
    [
        "ac_report",
        "ac_decision",
        "ac_import",
        "ac_import_user",
        "ac_reply",
        "ac_push_key",
        "ac_push_device",
        "ac_condition WHERE code = 'jobs-failed' AND closed_at = 0",
        "ac_job WHERE state = 'Failed'",
        "ac_job WHERE kind = 'remind' AND state = 'Queued'",
    ];

    /// <summary>A segment that covers what the questions search for, and that no node has a reason to rebuild.</summary>
    public static string SettledSegment(Release release) =>
        $"""
            {(release.Has030 ? "ac_search2_segment" : "ac_search_segment")}
            WHERE live = 1 AND rebuild_at = 0 AND after_position = 0
            AND last_position > (SELECT min(ordering) FROM ac_journal WHERE manifest = 'room.blocked.v1')
            """;

    public static void ExpectIn(Database database, Release release)
    {
        string[] expected =
        [
            .. s_rows,
            SettledSegment(release),
            .. release.Has030 ? s_rowsOf030 : ["ac_search_part"],
            .. release.Has040 ? s_rowsOf040 : [],
            .. release.Has050 ? s_rowsOf050 : [],
        ];
        Expect.Contains(expected.Where(rows => database.Run($"SELECT count(*) FROM {rows}") > 0), expected);
        Expect.True(RowsWith("ac_journal", "message", "in the thread") > 0, "Texts can be found in the journal");
        foreach (
            var (table, column) in ((string, string)[])
                [("ac_journal", "message"), ("ac_snapshot", "snapshot"), ("ac_file_part", "data")]
        )
            Expect.Equal(
                0,
                RowsWith(table, column, FeaturesOf021.ErasedWord),
                $"The rows of {table} with a text of the erased user"
            );

        long RowsWith(string table, string column, string text) =>
            database.Run(
                database.IsPostgres
                    ? $"SELECT count(*) FROM {table} WHERE position('{text}'::bytea IN {column}) > 0"
                    : $"SELECT count(*) FROM {table} WHERE instr({column}, CAST('{text}' AS BLOB)) > 0"
            );
    }

    /// <summary>
    /// Nodes ignore usage after an hour, notifications after a week, sessions after two and push devices after 30 days,
    /// and delayed jobs become due. This moves them as if the recording had just ended, and returns the time of the
    /// newest event.
    /// </summary>
    public static DateTimeOffset MakeRecent(Database database, Release release)
    {
        var end = DateTimeOffset.UtcNow.AddMinutes(-1).ToUnixTimeMilliseconds();
        var age = end - database.Run("SELECT max(at) FROM ac_event");
        database.Run($"UPDATE ac_event SET at = at + {age}");
        database.Run($"UPDATE ac_usage SET at = at + {age}");
        database.Run($"UPDATE sample_session SET expires = expires + {age / 1_000}");
        if (release.Has050)
        {
            database.Run($"UPDATE ac_push_device SET keep_until = keep_until + {age}");
            database.Run($"UPDATE ac_job SET since = since + {age} WHERE input = 'far' OR state = 'Failed'");
        }

        return DateTimeOffset.FromUnixTimeMilliseconds(end);
    }
}
