CREATE ROLE actorcluster LOGIN PASSWORD '@database_password@';
-- Nodes and the command-line tool need this grant to show the standby's state.
GRANT pg_read_all_stats TO actorcluster;
CREATE DATABASE actorcluster OWNER actorcluster;
