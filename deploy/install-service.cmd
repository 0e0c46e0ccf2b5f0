@echo off
rem Makes the sample server a service of Windows; as an administrator: install-service.cmd PROGRAM-FOLDER NODE-FOLDER. See docs/deploy.md.
if "%~2"=="" goto usage
if not exist "%~f1\Cluster.Sample.exe" goto usage
if not exist "%~f2" mkdir "%~f2"

sc create ActorCluster start= auto obj= "NT SERVICE\ActorCluster" binPath= "\"%~f1\Cluster.Sample.exe\" --service \"%~f2\.\""
if errorlevel 1 exit /b 1
sc failure ActorCluster reset= 120 actions= restart/1000/restart/1000/restart/30000

rem The folder has the secret and the messages: for the service and administrators alone.
icacls "%~f2\." /inheritance:r /grant "NT SERVICE\ActorCluster:(OI)(CI)M" "*S-1-5-32-544:(OI)(CI)F"
if errorlevel 1 exit /b 1
sc start ActorCluster
exit /b

:usage
echo Name the folder that has Cluster.Sample.exe, and one for the node's settings and data.
exit /b 64
