apiVersion: v2
name: actorcluster
description: Runs your own ActorCluster server as replicas on PostgreSQL. See docs/kubernetes.md.
version: 0.6.0
kubeVersion: ">= 1.30.0-0" # For the sleep action of the preStop hook.
