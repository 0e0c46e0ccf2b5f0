#!/usr/bin/env bash
# Writes the C# examples of a checkout's manual into a folder, as the files of one program.
# ./manual.sh CHECKOUT FOLDER
set -eu
here=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")" && pwd) to=$(cd -- "$2" && pwd)
cd -- "$1"
awk '$0 == "```csharp" {on=1; next} on && /^```/{exit} on' src/Cluster.Gateway/README.md >"$to/Program.cs"
pages=(README.md src/Cluster.{Core,SignalR,Client,AI,Files.S3,WebPush}/README.md)
for page in docs/*.md; do [[ $page = */testing.md ]] || pages+=("$page"); done # GuideExamples runs the blocks of that page.
awk -v to="$to" -f "$here/snippets.awk" "${pages[@]}"
printf 'global using %s;\n' \
  ActorCluster.{AI,ChatRooms,Conferences,Controller,Downing,Entities,Feed,Files,Gateway,Hosting,Jobs,Persistence,Placement,Presence,SignalR,Users,WebPush} \
  Akka.{Actor,Cluster.Hosting,Cluster.Sharding,Hosting,Persistence,Persistence.Sql.Hosting,Remote.Hosting} \
  Microsoft.{AspNetCore.{Identity,Mvc.Testing,SignalR},EntityFrameworkCore{,.Storage}} System.Security.Claims System.Text.Json{,.Serialization} \
  OpenTelemetry.Metrics 'OpenApiDocument = Microsoft.OpenApi.OpenApiDocument' >"$to/Usings.cs"
