# The command-line tool with PostgreSQL's client programs. Give your server's major version. See docs/kubernetes.md.
# docker build -f deploy/Containerfile.tool --build-arg POSTGRES=18 -t actorcluster-tool .
ARG SDK=mcr.microsoft.com/dotnet/sdk:11.0
ARG POSTGRES=18

FROM $SDK AS build
WORKDIR /source
COPY .editorconfig Directory.* README.md ./
COPY build build
COPY deploy deploy
COPY src src
RUN dotnet publish src/Cluster.Cli --use-current-runtime --self-contained -p:PackAsTool=false -o /tool

FROM docker.io/library/postgres:$POSTGRES
COPY --from=build /tool /tool
# The base image trusts no certificate authority, which S3 and a verified PostgreSQL need.
RUN apt-get update && apt-get install -y --no-install-recommends ca-certificates && rm -rf /var/lib/apt/lists/*
RUN ln -s /tool/actorcluster /usr/local/bin/actorcluster && useradd --uid 1654 app
USER 1654
ENTRYPOINT ["actorcluster"]
