using System.Text.Json;
using static ActorCluster.Client.ServerFrame;

namespace ActorCluster.Client;

/// <summary>A page of the directory of public rooms.</summary>
/// <param name="Rooms">By name.</param>
/// <param name="Behind">Continues with the next page; null if this is the last. A page may be short and not the last.</param>
public sealed record DirectoryPage(IReadOnlyList<ListedRoom> Rooms, string? Behind);

/// <summary>A public room in the directory.</summary>
/// <param name="Room">Its name.</param>
/// <param name="Title">The display title; empty for none.</param>
/// <param name="Topic">The topic; empty for none.</param>
/// <param name="Members">The number of members.</param>
public sealed record ListedRoom(string Room, string Title, string Topic, int Members)
{
    internal static List<ListedRoom> ReadAll(ref Utf8JsonReader json)
    {
        List<ListedRoom> rooms = [];
        while (json.Read() && json.TokenType == JsonTokenType.StartObject)
        {
            var room = new ListedRoom("", "", "", 0);
            while (json.Read() && json.TokenType == JsonTokenType.PropertyName)
            {
                if (Is(ref json, "room"u8))
                    room = room with { Room = json.GetString() ?? "" };
                else if (Is(ref json, "title"u8))
                    room = room with { Title = json.GetString() ?? "" };
                else if (Is(ref json, "topic"u8))
                    room = room with { Topic = json.GetString() ?? "" };
                else if (Is(ref json, "members"u8))
                    room = room with { Members = json.GetInt32() };
                else
                    json.Skip();
            }
            rooms.Add(room);
        }
        return rooms;
    }
}
