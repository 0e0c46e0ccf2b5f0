using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using ActorCluster.Entities;

namespace ActorCluster.Tests.Entities;

/// <summary>The application's rules in an entity's memory, without actors.</summary>
public sealed class JsonMemoryTests
{
    private const long Now = 1_800_000_000_000;

    private static readonly EntityKind<Wallet, WalletCommand, WalletEvent> s_kind = new(
        "wallet",
        new Wallets(),
        new EntityOptions().Json
    );

    private readonly IJsonMemory _memory = NewMemory();
    private readonly List<JsonEvent> _journal = [];
    private long _number;

    [Theory]
    [InlineData("decide", "The rules threw InvalidOperationException: no decision")]
    [InlineData("apply", "The rules threw InvalidOperationException: no note")]
    [InlineData("unlisted", "The event UnlistedEvent has no name")]
    [InlineData("lossy", "The event Lossy does not read back as it was written")]
    [InlineData("unwritable", "The event Unwritable cannot be serialized")]
    [InlineData("null", "Decide returned a null event")]
    [InlineData("large event", "The event Noted has 33011 bytes of JSON; the limit is 32768")]
    [InlineData("large state", "bytes of JSON; the limit is 102400")]
    [InlineData("many", "The command has 101 events; the limit is 100")]
    public void A_command_that_cannot_be_stored_whole_changes_nothing_and_names_the_cause(string how, string cause)
    {
        Take(new Pay(5));

        var turn = Take(new Misbehave(how));

        Assert.Contains(cause, turn.Result.Error, StringComparison.Ordinal);
        Assert.Empty(turn.Events);
        Assert.Equal(new JsonResult(2), Take(new Pay(2)).Result);
        Assert.Equal(7, StateOf(_memory).Balance);
    }

    [Fact]
    public void A_key_gets_its_first_reply_also_after_a_replay_or_a_snapshot_and_fits_no_other_command()
    {
        var call = Call(new Misbehave("two events"));
        Take(call);
        Take(new Pay(5));
        var restored = NewMemory();
        Assert.True(restored.TryRestore(Stored(_memory.Save(Now)!), 3));

        foreach (var memory in new[] { _memory, Replayed(), restored })
        {
            var retry = memory.Handle(call with { Number = ++_number }, Now);
            Assert.Equal((new JsonResult(2), true), (retry.Result, retry.IsRetry));
            var ofAnotherUser = memory.Handle(call with { Number = ++_number, User = "eve" }, Now);
            Assert.Contains("used for another command", ofAnotherUser.Result.Error, StringComparison.Ordinal);
            Assert.Equal(new Wallet(6, Note: "two events"), StateOf(memory));
        }
    }

    [Fact]
    public void A_key_is_not_displaced_by_the_old_commands_of_busy_clients()
    {
        var keyed = Call(new Pay(1)) with { Id = new CommandId(new ClientId(UInt128.MaxValue), 1) };
        var pay = Call(new Pay(1));
        for (var i = 0; i < 90_000; i++)
        {
            if (i == 70_000)
                _memory.Handle(keyed, Now + i);
            _memory.Handle(
                pay with
                {
                    Number = ++_number,
                    Id = new CommandId(new ClientId((UInt128)(i % 300) + 1), (i / 300) + 1),
                },
                Now + i
            );
        }

        Assert.Equal(new JsonResult(70_001), _memory.Handle(keyed with { Number = ++_number }, Now + 90_000).Result);
    }

    [Fact]
    public void A_tuple_keeps_its_values()
    {
        var json = new JsonSerializerOptions(new EntityOptions().Json)
        {
            TypeInfoResolver = new DefaultJsonTypeInfoResolver(),
        };
        var codec = new JsonCodec<Moved>(json, "event");

        Assert.Equal(new Moved((3, 4)), codec.Write(new Moved((3, 4))).ReadBack);
    }

    [Fact]
    public void A_resent_call_stays_rejected_but_the_callers_own_retry_is_decided_again()
    {
        var call = Call(new Pay(-3));
        Assert.Equal("TooLittle", Take(call).Result.Rejection);
        Take(new Pay(5));

        Assert.Equal("TooLittle", Take(call).Result.Rejection);
        Assert.Equal(new JsonResult(2), Take(call with { Number = ++_number }).Result);
        Assert.Equal(new JsonResult(2), Take(call).Result); // Once it is stored, no copy is reported as rejected.
    }

    [Fact]
    public void A_retry_that_is_the_first_call_of_another_node_is_decided_again()
    {
        var call = Call(new Pay(-3));
        Take(call with { Number = new CallTable(1, 1).NextNumber() });
        Take(new Pay(5));

        Assert.Equal(new JsonResult(2), Take(call with { Number = new CallTable(1, 1).NextNumber() }).Result);
    }

    [Theory]
    [InlineData(5)]
    [InlineData(0)] // Its command is rejected, so only the next event can store that it has fired.
    public void A_timer_fires_once_for_each_time(long balance)
    {
        Take(new Pay(balance));
        Take(new Limit(DateTimeOffset.FromUnixTimeMilliseconds(Now + 10)));
        Assert.Equal(Now + 10, Replayed().TimerDue);

        _journal.AddRange(_memory.Fire(Now + 10).Events);
        Take(new Pay(3));

        Assert.Equal((0, 0), (_memory.TimerDue, Replayed().TimerDue));
        Assert.Equal(3, StateOf(_memory).Balance);
        Take(new Limit(DateTimeOffset.FromUnixTimeMilliseconds(Now + 20)));
        Assert.Equal(Now + 20, Replayed().TimerDue);
    }

    [Fact]
    public void Timers_of_the_same_time_all_fire_if_their_commands_differ()
    {
        var kind = new EntityKind<int[], Release, Release>("hold", new Holds(), new EntityOptions().Json);
        var memory = kind.NewMemory(kind.KeyOf("h"));
        memory.Replay(new JsonEvent(kind.Events.Write(new Release(0)).Written, Now, null), 1);
        memory.EndReplay();

        for (var i = 0; i < 10 && memory.TimerDue != 0; i++)
            memory.Fire(Now);

        Assert.Equal(4, memory.Head);
        Assert.Empty(kind.ReadState(memory.Query(withState: true).State!));
    }

    [Fact]
    public void Text_outside_ASCII_takes_its_bytes_in_UTF8() =>
        Assert.Null(Take(new Misbehave(new string('ж', 16_000))).Result.Error);

    [Fact]
    public void An_event_of_an_older_version_is_upgraded_and_an_unknown_one_is_named()
    {
        _memory.Replay(new JsonEvent(new NamedJson("paid-euros", """{"euros":3}"""u8.ToArray()), Now, null), 1);
        var unknown = new JsonEvent(new NamedJson("System.Diagnostics.Process", "{}"u8.ToArray()), Now, null);

        Assert.Equal(300, StateOf(_memory).Balance);
        Assert.StartsWith(
            "No event is named 'System.",
            Assert.Throws<InvalidDataException>(() => _memory.Replay(unknown, 2)).Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void A_snapshot_of_another_version_or_shape_is_not_taken()
    {
        Take(new Pay(5));
        var snapshot = (JsonSnapshot)_memory.Save(Now)!;
        var newer = new EntityKind<Wallet, WalletCommand, WalletEvent>(
            "wallet",
            new Wallets { StateVersion = 2 },
            new EntityOptions().Json
        );
        var renamed = new EntityKind<Wallet, WalletCommand, WalletEvent>(
            "wallet",
            new Wallets(),
            new JsonSerializerOptions()
        );

        Assert.False(newer.NewMemory(s_kind.KeyOf("w")).TryRestore(snapshot, 1));
        Assert.False(renamed.NewMemory(s_kind.KeyOf("w")).TryRestore(snapshot, 1));
        Assert.False(NewMemory().TryRestore(snapshot with { State = "[]"u8.ToArray() }, 1));
    }

    [Fact]
    public void A_row_is_plain_JSON_under_the_stable_name()
    {
        Take(Call(new Pay(5)) with { Id = new CommandId(new ClientId(255), 2), User = "ann" });

        Assert.Matches(
            """^\{"name":"paid","at":1800000000000,"user":"ann","key":"0{30}ff:2","fingerprint":\d+,"meaning":\d+,"data":\{"amount":5\}\}$""",
            Encoding.UTF8.GetString(JsonRow.Write(_journal[0]))
        );
    }

    [Fact]
    public void A_damaged_row_is_read_or_reported_as_invalid_data()
    {
        Take(new Pay(5));
        var random = new Random(35);
        var rejected = 0;
        for (var i = 0; i < 5_000; i++)
        {
            var row = JsonRow.Write(_journal[0]);
            row[random.Next(row.Length)] = (byte)random.Next(256);
            var failure = Record.Exception(() => NewMemory().Replay(JsonRow.Read(JsonRow.Manifest, row), 1));
            Assert.True(failure is null or InvalidDataException, $"{Encoding.Latin1.GetString(row)}: {failure}");
            rejected += failure is null ? 0 : 1;
        }

        Assert.InRange(rejected, 2_500, 5_000);
    }

    private static IJsonMemory NewMemory() => s_kind.NewMemory(s_kind.KeyOf("w"));

    private static Wallet StateOf(IJsonMemory memory) => s_kind.ReadState(memory.Query(withState: true).State!);

    private static object Stored(object value)
    {
        var type = JsonWire.Types.Single(known => known.Type == value.GetType());
        return type.Read(type.ManifestOf(value), type.Write(value));
    }

    private JsonCall Call(WalletCommand command) =>
        new(
            s_kind.KeyOf("w"),
            ++_number,
            new CommandId(new ClientId((UInt128)_number), 1),
            s_kind.Commands.Write(command).Written,
            User: null
        );

    private JsonTurn Take(WalletCommand command) => Take(Call(command));

    private JsonTurn Take(JsonCall call)
    {
        var turn = _memory.Handle((JsonCall)Stored(call), Now);
        _journal.AddRange(turn.Events);
        return turn;
    }

    private IJsonMemory Replayed()
    {
        var memory = NewMemory();
        foreach (var stored in _journal)
            memory.Replay(Stored(stored), memory.Head + 1);
        memory.EndReplay();
        return memory;
    }

    private sealed record Moved((int X, int Y) To);

    private sealed record Release(int Seat);

    /// <summary>The first event holds three seats, which all expire at the same time.</summary>
    private sealed class Holds : IEntityRules<int[], Release, Release>
    {
        public int[] Initial => [];

        public Decision<Release> Decide(int[] state, Release command, CommandContext context) => command;

        public int[] Apply(int[] state, Release happened) =>
            happened.Seat == 0 ? [1, 2, 3] : [.. state.Except([happened.Seat])];

        public EntityTimer<Release>? TimerOf(int[] state) =>
            state is [var first, ..] ? new(DateTimeOffset.FromUnixTimeMilliseconds(Now), new Release(first)) : null;
    }
}
