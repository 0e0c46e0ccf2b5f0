<?xml version="1.0" encoding="ISO-8859-1"?>
<Configure>
  <Set name="id">NC</Set>
  <Call name="addService"><Arg>LoadBalanceService</Arg><Arg>etc/loadbalance.xml</Arg></Call>
</Configure>
