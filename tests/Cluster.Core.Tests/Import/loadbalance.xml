<?xml version="1.0" encoding="ISO-8859-1"?>
<!DOCTYPE Configure PUBLIC "-//Lobster//DTD Configure 1.0//EN" "http://127.0.0.1:1/configure.dtd">
<Configure>
  <!-- Für zwei Knoten -->
  <Set name="enableLoadbalance">true</Set>
  <Set name="controllerRequestSize">10</Set>
  <Set name="controllerThreshold">5000</Set>
  <Set name="enableFailover">true</Set>
  <Set name="failoverAtShutdown">false</Set>
  <Set name="reconnectInterval">30</Set>
  <Call name="addNode"><Arg>WN1</Arg><Arg>lob2</Arg><Arg type="int">3</Arg><Arg>300</Arg><Arg>100</Arg><Arg>2320</Arg><Arg>SLAVE</Arg><Arg>8020</Arg></Call>
  <Call name="addNode"><Arg>NC</Arg><Arg>lob1</Arg><Arg type="int">3</Arg><Arg>300</Arg><Arg>100</Arg><Arg>2320</Arg><Arg>MASTER</Arg><Arg>8020</Arg></Call>
  <Call name="setExternalUrl"><Arg>http://127.0.0.1:1/</Arg><Arg>1000</Arg></Call>
  <Call name="setProxySettings"><Arg>proxy</Arg><Arg>300</Arg><Arg>100</Arg><Arg>2321</Arg></Call>
  <Set name="emailByLogin">false</Set>
  <Set name="emailByLogoff">true</Set>
  <Set name="emailByLostConnection">true</Set>
  <Call name="addEmail"><Arg>ops@example.com</Arg></Call>
</Configure>
