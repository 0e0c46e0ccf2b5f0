var builder = DistributedApplication.CreateBuilder(args);

// Both replicas use the server's SQLite file. For PostgreSQL, add WithReference with a database named "actorcluster".
builder.AddProject<Projects.Server>("chat").WithReplicas(2).WithHttpHealthCheck("/health");

builder.Build().Run();
