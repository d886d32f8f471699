sleepMode:
  enabled: true
  autoSleep:
    afterInactivity: 1h
experimental:
  multiNamespaceMode:
    enabled: true
