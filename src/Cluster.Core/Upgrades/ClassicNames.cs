using System.Globalization;
using ActorCluster.ChatRooms;
using ActorCluster.Persistence;

namespace ActorCluster.Upgrades;

internal static class ClassicNames
{
    /// <summary>
    /// Converts a room name of the classic engine (the implementation before Akka.NET), which accepted any name. If
    /// several names have the same normal form, all but the first get their <paramref name="number"/> as a suffix.
    /// </summary>
    public static string Convert(string room, int number)
    {
        if (NameForm.Normalize(room) is not { Length: > 0 } form)
            form = "unnamed";
        if (number == 1)
            return form;
        const int SuffixCharacters = 8;
        var characters = new StringInfo(form);
        var length = Math.Min(characters.LengthInTextElements, ChatNames.CharactersMax - SuffixCharacters);
        return $"{characters.SubstringByTextElements(0, length)} ({number})";
    }
}
