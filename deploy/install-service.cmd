@echo off
rem Installs the sample server as a Windows service. See docs/production.md. Run it as an administrator:
rem   install-service.cmd PROGRAM-FOLDER NODE-FOLDER
if "%~2"=="" goto usage
if not exist "%~f1\Cluster.Sample.exe" goto usage
if not exist "%~f2" mkdir "%~f2"

sc create ActorCluster start= auto obj= "NT SERVICE\ActorCluster" binPath= "\"%~f1\Cluster.Sample.exe\" --service \"%~f2\.\""
if errorlevel 1 exit /b 1
sc failure ActorCluster reset= 120 actions= restart/1000/restart/1000/restart/30000

rem The folder holds the secret and the messages, so only the service and administrators may access it.
icacls "%~f2\." /inheritance:r /grant "NT SERVICE\ActorCluster:(OI)(CI)M" "*S-1-5-32-544:(OI)(CI)F"
if errorlevel 1 exit /b 1
sc start ActorCluster
exit /b

:usage
echo Name the folder that has Cluster.Sample.exe, and one for the node's settings and data.
exit /b 64
