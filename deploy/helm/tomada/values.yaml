# The guide is docs/how-to/kubernetes.md. A Secret reference is {name: ..., key: ...}.

image:
  # Required. Build the image with './package image', and push it to your registry.
  repository: ""
  # Default: the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

# Required. These apply at the first start, and the ID and the network's name cannot change later.
company:
  id: ""
  name: ""
  # Whether a Job creates keys on an empty volume. Default: only during 'helm install'.
  # createKeys: false
network:
  name: ""
  founders: 3
  # A Secret reference to the invitation code.
  codeSecret: {}

# The public URL's host name, for the web apps, other nodes, OCPP and OCPI. It needs the addresses
# of your Ingress controller in settings.trustedProxies.
ingress:
  host: ""
  className: ""
  annotations: {}
  # The Secret with the certificate. Default: the release's name, followed by -tls.
  tlsSecret: ""

# Settings of tomada.json, such as seeds, trustedProxies and mqtt.names. They
# override the file and the chart's own settings. Pass secrets through extraEnv instead.
settings: {}

persistence:
  # SQLite needs block storage. Do not use NFS or SMB.
  storageClass: ""
  size: 20Gi

# The Service behind the Ingress. Some controllers read their probe and timeout from its annotations.
service:
  annotations: {}

# The Service for other companies' nodes (port 7400). With ingress.host, it exists only if you set
# settings.advertise or another type.
peerService:
  type: ClusterIP
  annotations: {}

# The Service for cars and charging stations: MQTT over TLS (8883) and OCPP (9000). With
# ingress.host, it exists only if you set ocpp.enabled or another type.
deviceService:
  type: ClusterIP
  annotations: {}

# Each of these opens a listener that serves plain HTTP, for a private network. OCPP and OCPI need
# none with ingress.host.
ocpp:
  enabled: false
ocpi:
  enabled: false
control:
  # While this is false, only 'kubectl port-forward' reaches the control API and the staff app.
  enabled: false

# Set the address (host:port) to use your own MQTT 5 broker instead of the embedded one.
externalBroker:
  address: ""
  user: node
  passwordSecret: {}
  # A Secret reference to the broker's certificate authority (PEM). Default: the system's authorities.
  # For a broker without TLS, set settings.mqtt.external.allowUnencrypted.
  authoritySecret: {}

# Set the URL, without a password, to write the ledger's history to PostgreSQL.
postgres:
  # The node verifies the server's certificate, unless the URL has another sslmode.
  url: ""
  passwordSecret: {}
  # A Secret reference to a certificate authority. Add sslrootcert=/secrets/postgres-ca.pem to url.
  authoritySecret: {}

# Required: set ship or enabled, with a claim and a passphrase, or else set declined.
backup:
  # Whether the node ships its changes to the claim every second, and writes a backup every day.
  ship: false
  # An existing PersistentVolumeClaim on other storage than the node's.
  claim: ""
  passphraseSecret: {}
  # Whether a CronJob writes nightly backups. A node that ships needs none.
  enabled: false
  schedule: "0 3 * * *"
  keep: 7
  deadlineSeconds: 21600
  resources:
    requests: { cpu: 100m, memory: 512Mi }
  # Whether to run without these backups, for a test or because another tool saves the volume.
  declined: false

followers:
  replicas: 0
  # Public URLs of other members, which the followers use besides your node.
  sources: []
  # A Secret reference to a reader token. Without one, a follower of a real network is not ready.
  tokenSecret: {}
  # More options of 'tomada node --follow', such as --trusted-proxy=10.0.0.0/8.
  extraArgs: []
  size: 20Gi
  resources:
    requests: { cpu: 250m, memory: 512Mi }

networkPolicy:
  enabled: true
  # Who may reach the metrics, OCPI and control ports. The default is this namespace.
  privateFrom:
    - podSelector: {}

maintenance:
  # Stops the node and suspends its backups.
  stopped: false
  # A command that runs once on the stopped node's volume, such as [restore, ...].
  args: []

# docs/how-to/sizing.md has figures for larger networks.
resources:
  requests: { cpu: 500m, memory: 1Gi }

# Set these three IDs to null on a platform that assigns its own.
podSecurityContext:
  runAsUser: 1654
  runAsGroup: 1654
  fsGroup: 1654

extraEnv: []
podAnnotations: {}
nodeSelector: {}
tolerations: []
affinity: {}
