shared:
  - &db {database: true, dataSource: 'postgres://u:p@db.example/shop'}
  - &dbSecret
    addVolumes: [{name: db-tls, secret: {secretName: my-shop-db-tls}}]
    addVolumeMounts: [{name: db-tls, mountPath: /etc/db-tls, readOnly: true}]
  - &etcdSecret
    addVolumes: [{name: etcd-client, secret: {secretName: my-shop-etcd-client}}]
    addVolumeMounts: [{name: etcd-client, mountPath: /etc/etcd-client, readOnly: true}]
    externalEtcd.tls: {caFile: /etc/etcd-client/ca.crt, certFile: /etc/etcd-client/tls.crt, keyFile: /etc/etcd-client/tls.key}

store-default-sqlite:
  - [{tool: docker}, {at: ''}]
  - [{sqlite: true}]
store-embedded-datasource-foreign:
  - [{embeddedDatabase.dataSource: 'mysql://db'}, {at: embeddedDatabase.dataSource, says: '\(mysql\)', fixes: [{embeddedDatabase: ~, database: true, dataSource: 'mysql://db'}]}]
  - [{embeddedDatabase.dataSource: 'a b://c'}, {says: no scheme}]
store-external-values-without-switch:
  - [{db.connector: main}, {at: db.connector database, fixes: [{database: true}]}]
store-multiple:
  - [{sqlite: true, deployed: true, replicas: 3}, {at: deployed sqlite, says: etcd and .*SQLite, fixes: [{sqlite: false}, {deployed: false, replicas: 1}]}]
  - [{sqlite: true, embedded: true, tool: docker}, {fixes: [{sqlite: false}, {embedded: false}]}]
store-sqlite-production:
  - [{sqlite: true, intent: production}, {at: sqlite, fixes: [{sqlite: ~, deployed: true, members: 3, replicas: 3}]}]
  - [{intent: production, running: {}}, {fixes: []}]

db-backup: [[*db, {at: database}]]
db-connections: [[{<<: *db, replicas: 2}, {at: replicas}], [*db], [{deployed: true, replicas: 2}]]
db-password-in-logs: [[*db, {at: dataSource}]]
db-plaintext-password: [[*db, {at: dataSource}], [{<<: *db, database: false}]]
db-placeholder: [[{database: true, dataSource: CHANGE_ME, tool: docker}, {at: dataSource}], [{dataSource: CHANGE_ME}]]
db-tls-none:
  - - {database: true, dataSource: 'postgres://db.example/a?x=1&sslmode=disable'}
    - {at: dataSource db.caFile, fixes: [{<<: *dbSecret, db.caFile: /etc/db-tls/ca.crt, dataSource: 'postgres://db.example/a?x=1&sslmode=verify-full'}]}
  - [{database: true, dataSource: 'mysql://tcp(svc.example)/a?notls=1', <<: *dbSecret}, {fixes: [{db.caFile: /etc/db-tls/ca.crt}]}]
  - [{database: true, dataSource: 'mysql://tcp(db.example)/a', addVolumes: [{name: db-tls}]}, {fixes: [{db.caFile: /etc/db-tls/ca.crt}]}]
  - [{database: true, dataSource: 'mysql://tcp(db.example)/a?tls=true'}]
  - [{database: true, dataSource: 'mysql://tcp(db.team.svc)/a'}]
  - [{database: true, dataSource: 'mysql://tcp(127.0.0.1)/a'}]
  - [{database: true, dataSource: 'mysql://tcp(db)/a'}]
  - [*db]
db-tls-not-mounted:
  - - {<<: *db, db.certFile: /a/b/c.crt, db.keyFile: /k.pem}
    - {at: db.certFile db.keyFile, says: 'c.crt, /k.pem', fixes: [{<<: *dbSecret, db.certFile: /etc/db-tls/c.crt, db.keyFile: /etc/db-tls/k.pem}]}
  - [{<<: *db, db.caFile: /ca.crt, addVolumes: [{name: other}, {name: db-tls}]}, {fixes: []}]
  - [{db.caFile: /ca.crt}]
  - [{<<: [*db, *dbSecret], db.caFile: /certs/ca.crt}, {fixes: [{db.caFile: /etc/db-tls/ca.crt}]}]
  - [{<<: *db, db.caFile: /ca.crt, addVolumes: [{name: own}], addVolumeMounts: [{name: own, mountPath: /etc/db-tls/}]}, {fixes: [{db.caFile: /etc/db-tls/ca.crt}]}]
  - [{<<: [*db, *dbSecret], db.caFile: /ca/tls.crt, db.certFile: /etc/db-tls/tls.crt}, {fixes: []}]
  - [{<<: [*db, *dbSecret], db.caFile: /ca.crt, addVolumes: [{name: db-tls, secret: {secretName: a, items: [{key: a, path: root.pem}]}}]}, {fixes: []}]
  - [{<<: [*db, *dbSecret], db.caFile: /ca.crt, addVolumes: [{name: db-tls, projected: {sources: [{secret: {name: a, items: [{key: a, path: root.pem}]}}]}}]}, {fixes: []}]
  - [{<<: [*db, *dbSecret], db.caFile: /ca.crt, addVolumeMounts: [{name: db-tls, mountPath: /etc/db-tls, subPath: ca.crt}]}, {fixes: []}]
db-tls-mount-unused:
  - [{<<: [*db, *dbSecret]}, {at: addVolumeMounts addVolumes, fixes: [{addVolumes: ~, addVolumeMounts: ~}]}]
  - - {<<: *db, addVolumes: [{name: own}, {name: db-tls}], addVolumeMounts: [{name: db-tls, mountPath: /etc/db-tls}, {name: own, mountPath: /own}]}
    - {fixes: [{addVolumes: [{name: own}], addVolumeMounts: [{name: own, mountPath: /own}]}]}
  - [{<<: [*db, *dbSecret], dataSource: 'postgres://db.example/a?sslrootcert=%2Fetc%2Fdb-tls%2Fca.crt'}]
  - [{<<: [*db, *dbSecret], dataSource: '${DATABASE_URL}'}]
  - [{<<: [*db, *dbSecret], controlPlane.statefulSet.env: [{name: PGSSLROOTCERT, value: /etc/db-tls/ca.crt}]}]
  - [{<<: [*db, *dbSecret], addVolumeMounts: [{name: db-tls, mountPath: /etc/db-tls}, {name: db-tls, mountPath: /certs}]}]
db-tls-pair:
  - [{<<: *db, db.certFile: /a}, {at: db.keyFile db.certFile, says: certFile is set}]
  - [{<<: *db, db.keyFile: /a}, {at: db.certFile db.keyFile, says: keyFile is set}]
  - [{db.keyFile: /a}]
db-tls-verify-full:
  - [{database: true, dataSource: 'postgresql://db.example/a', db.caFile: /a}, {at: db.caFile dataSource, says: valid for db.example}]
  - [{database: true, dataSource: 'mysql://tcp(db)/a', db.caFile: /a}]
  - [*db]
db-datasource-and-connector:
  - [{<<: *db, db.connector: main}, {at: db.connector dataSource, fixes: [{db.connector: ~}]}]
  - [{database: true, db.connector: main}]
db-datasource-required: [[{database: true, tool: docker}, {at: dataSource database}], [{database: true, db.connector: main}]]
db-localhost:
  - [{database: true, dataSource: 'postgres://127.0.0.1/a'}, {at: dataSource}]
  - [{database: true, dataSource: 'postgres://[::1]/a'}, {}]
  - [{database: true, dataSource: 'postgres://localhost/a', controlPlane.sidecarContainers: [{name: proxy}]}]
  - [{database: true, dataSource: 'postgres://localhost/a', controlPlane.initContainers: [{name: proxy}]}]
db-mysql-format:
  - [{database: true, dataSource: 'mysql://u@db:3306/a', tool: docker}, {at: dataSource, fixes: [{safe: true, dataSource: 'mysql://u@tcp(db:3306)/a'}]}]
  - [{database: true, dataSource: 'mysql://u@tcp(db/a'}, {at: dataSource, fixes: []}]
  - [{database: true, dataSource: 'postgres://u:a b@db/a'}]
db-name-case:
  - [{database: true, dataSource: 'postgresql://db/Shop'}, {at: dataSource, fixes: [{safe: false, dataSource: 'postgresql://db/shop'}]}]
  - [{database: true, dataSource: 'mysql://tcp(db)/Shop'}]
db-name-missing:
  - [{database: true, dataSource: 'postgres://db/'}, {at: dataSource, fixes: [{dataSource: 'postgres://db/my_shop'}]}]
  - [{database: true, dataSource: 'sqlite://'}]
db-postgres-format:
  - [{database: true, dataSource: 'postgresql://u:a#b@db/a', tool: docker}, {at: dataSource, fixes: [{safe: true, dataSource: 'postgresql://u:a%23b@db/a'}]}]
  - [{database: true, dataSource: 'postgres://db:port/a'}, {at: dataSource, fixes: []}]
db-scheme:
  - [{database: true, dataSource: db/a, tool: docker}, {at: dataSource, says: does not specify}]
  - [{database: true, dataSource: 'redis://db'}, {says: support redis}]
  - [{database: true, dataSource: 'postgresql://db'}]
  - [{database: true, dataSource: 'sqlite://a'}]
db-sqlite-as-external:
  - [{database: true, dataSource: 'sqlite://a'}, {at: dataSource, says: starts empty}]
  - [{database: true, dataSource: 'sqlite://a', replicas: 2}, {at: dataSource replicas, says: Each of the 2, fixes: [{db: ~, replicas: 1}]}]

external-etcd-checklist: [[{external: true}, {at: external}]]
external-etcd-endpoint-empty: [[{external: true, tool: docker}, {at: externalEtcd.endpoint external}], [{}]]
external-etcd-endpoint-list: [[{external: true, externalEtcd.endpoint: 'a,b', tool: docker}, {at: externalEtcd.endpoint}], [{externalEtcd.endpoint: 'a,b'}]]
external-etcd-endpoint-scheme:
  - [{external: true, externalEtcd.endpoint: 'http://a:2379', tool: docker}, {fixes: [{safe: true, externalEtcd.endpoint: 'a:2379'}]}]
external-etcd-tls:
  - [{external: true}, {says: 'caFile, certFile, keyFile', fixes: [*etcdSecret]}]
  - [{external: true, <<: *etcdSecret, externalEtcd.tls.keyFile: /a}, {at: externalEtcd.tls.keyFile, fixes: [{externalEtcd.tls.keyFile: /etc/etcd-client/a}]}]
external-etcd-shared:
  - [{external: true, externalEtcd.endpoint: 'https://localhost'}, {at: externalEtcd.endpoint}]
  - [{external: true, externalEtcd.endpoint: 'etcd.kube-system:2379'}, {}]
  - [{external: true, externalEtcd.endpoint: etcd.kube-system-2}]
  - [{external: true, externalEtcd.endpoint: 127.0.0.10}]
  - [{external: true, externalEtcd.endpoint: my-localhost}]
external-etcd-version:
  - [{chart: '0.24', external: true, externalEtcd.tls.caFile: /a}, {at: externalEtcd, fixes: [{externalEtcd: ~, deployed: true}]}]
  - [{chart: '0.24', external: true, embedded: true, <<: *etcdSecret}, {says: Remove external etcd Use vCluster}]

etcd-persistence-off:
  - [{deployed: true, etcdClaimEnabled: false}, {at: etcdClaimEnabled, fixes: [{etcdClaimEnabled: true}]}]
  - [{deployed: true, etcdClaimEnabled: false, etcdClaimTemplates: [{}]}]
  - [{etcdClaimEnabled: false}]
etcd-quota-over-volume:
  - [{deployed: true, etcdClaim.size: 2560Mi}, {at: etcdClaim.size, says: quota of 2 GiB, fixes: [{etcdClaim.size: 5Gi}]}]
  - [{deployed: true, etcdClaim.size: 2561Mi}]
  - - {deployed: true, etcd.extraArgs: [--quota-backend-bytes=8589934592, --a=1]}
    - {at: etcd.extraArgs etcdClaim.size, fixes: [{etcdClaim.size: 20Gi}, {etcd.extraArgs: [--a=1]}]}
  - [{deployed: true, etcdClaim.size: 2560Mi, etcd.extraArgs: [--quota-backend-bytes=-1]}, {says: without a quota, fixes: []}]
  - [{deployed: true, etcdClaim.size: 1Gi, etcdClaimEnabled: false}]
  - [{deployed: true, etcdClaim.size: 1Gi, etcdClaimTemplates: [{}]}]
  - [{deployed: true, etcdClaim.size: '0'}]
  - [{etcdClaim.size: 1Gi}]
etcd-resources-tiny:
  - [{deployed: true, intent: production}, {at: etcd.resources, fixes: [{etcd.resources: {requests: {cpu: 200m, memory: 512Mi}, limits: {cpu: 1000m, memory: 2Gi}}}]}]
  - [{intent: production}]
etcd-service-disabled:
  - [{deployed: true, backingStore.etcd.deploy.service.enabled: false}, {at: backingStore.etcd.deploy.service.enabled}]
  - [{backingStore.etcd.deploy.service.enabled: false}]
etcd-statefulset-disabled: [[{deployed: true, etcd.enabled: false}, {at: etcd.enabled}], [{etcd.enabled: false}]]
etcd-image-tag-format:
  - [{deployed: true, etcd.image.tag: v3.5.21-0}, {at: etcd.image.tag etcd.image.registry, says: has no etcd, fixes: [{etcd.image: ~}]}]
  - [{deployed: true, etcd.image: {registry: quay.io, repository: coreos/etcd, tag: 3.5.21-0}}, {says: leading v, fixes: [{etcd.image.tag: v3.5.21}]}]
  - [{deployed: true, etcd.image: {registry: quay.io, repository: coreos/etcd, tag: latest}}, {says: Use v3.6}]
  - [{deployed: true, etcd.image: {registry: quay.io, tag: latest}}]
  - [{deployed: true, etcd.image: {registry: corp.example, repository: coreos/etcd, tag: latest}}]
  - [{deployed: true, etcd.image.tag: 3.10.10-10}]
  - [{etcd.image.tag: latest}]
etcd-image-too-old:
  - [{deployed: true, etcd.image.tag: 3.5.10-0}, {at: etcd.image.tag, says: 'etcd 3\.5\.10'}]
  - [{deployed: true, etcd.image.tag: v3.4.28}, {}]
  - [{deployed: true, etcd.image.tag: 3.3.29}, {}]
  - [{deployed: true, etcd.image.tag: 3.5.11-0}]
  - [{deployed: true, etcd.image.tag: 3.4.29-0}]
  - [{deployed: true, etcd.image.tag: 3.5.10-0, chart: '0.27'}]
etcd-no-pdb:
  - [{deployed: true, members: 3}, {at: members, fixes: [{safe: true, hostBudget: vcluster-etcd}]}]
  - [{deployed: true, members: 2}]
  - [{members: 3}]
