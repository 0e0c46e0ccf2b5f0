foreach (var line in WireSamples.LinesOf(args[0]))
    Console.WriteLine(line);
