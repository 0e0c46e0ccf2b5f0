# Writes each C# block of the Markdown files to a file of its own in the folder `to`: its statements as a method, then its types.
# A block that begins with `using` is a whole program, which run.sh runs instead.
/^```csharp/ { inside = 1; first = 1; statements = ""; types = ""; next }
inside && /^```/ {
  inside = 0
  if (whole) next
  file = to "/Example" ++count ".cs"
  print "// " FILENAME ":" FNR "\nnamespace Example" count ";" > file
  # Inside the namespace, the client's types take precedence over the server's types of the same names.
  if (FILENAME ~ /(dotnet-client|Client\/README)\.md$/) print "using ActorCluster.Client;" > file
  print "static class Example\n{" > file
  print "static async Task RunAsync(AkkaConfigurationBuilder akka, WebApplicationBuilder builder, WebApplication app, IServiceProvider services," > file
  print "  IChatRooms rooms, IPresence presence, IConferences conferences, string[] args, CancellationToken cancel)\n{\n" statements "await Task.Yield();\n}\n}\n" types > file
  close(file)
}
inside {
  if (first) whole = $0 ~ /^using [A-Za-z.]+;/
  first = 0
  if (types != "" || $0 ~ /^(public|sealed|interface|record|class) /) types = types $0 "\n"
  else statements = statements $0 "\n"
}
