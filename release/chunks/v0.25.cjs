"use strict";const e=require("./rolldown-runtime.cjs"),t=require("./core-import.cjs"),n=require("./old-behaviours.cjs"),r=require("./core-render.cjs"),i=require("./template-set.cjs"),a=require("./templates.cjs"),o=require("./v0.32.cjs"),s=require("./v0.36.cjs"),c=require("./v0.26.cjs");var l=/^[\n -~]*$/,u=/^ *(?=[^ \n])/,d=/\n+$/;function f(e){return function(e){let t=Object.keys(e).at(-1),n=[];for(let[r,i]of Object.entries(e)){let e=p(r===t?i.trimEnd():i);if(e===null)return null;n.push([r,e])}return Object.fromEntries(n)}(e)??function(e){let n=Object.entries(e).map(([e,t])=>`  ${e}: |-
${m(2,t)}
`);return t.nr(`data:
${n.join(``).trimEnd()}
`).data}(e)}function p(e){if(!l.test(e))return null;let[t]=u.exec(e)??[];if(t===void 0)return null;let n=e.split(`
`);return n.every(e=>e.startsWith(t)||e.trim()===``)?n.map(e=>e.slice(t.length)).join(`
`).replace(d,``):null}function m(e,t){let n=` `.repeat(e);return n+t.replaceAll(`
`,`
${n}`)}function h(e){return t.Kn(e.getValue(`controlPlane.coredns.embedded`))}function g(e,n){let r=e.getValue(`controlPlane.coredns.overwriteConfig`);if(t.Kn(r))return m(8,t.$n(r));let i=h(e),a=i&&t.Kn(e.getValue(`networking.resolveDNS`)),o=t.Kn(e.getValue(`networking.advanced.proxyKubelets.byHostname`)),s=v(e)?`cluster.local `:``;return _([`  .:1053 {`,`      errors`,`      health`,`      ready`,a?`      vcluster`:null,o?`      rewrite name regex .*\\.nodes\\.vcluster\\.com kubernetes.default.svc.cluster.local`:null,`      kubernetes${n(e)} cluster.local in-addr.arpa ip6.arpa {`,i?`          kubeconfig /data/vcluster/admin.conf`:null,`          pods insecure`,`          fallthrough ${s}in-addr.arpa ip6.arpa`,`      }`,`      hosts /etc/NodeHosts {`,`          ttl 60`,`          reload 15s`,`          fallthrough`,`      }`,`      prometheus :9153`,`      ${v(e)?`forward . {{.HOST_CLUSTER_DNS}}`:t.Kn(e.getValue(`policies.networkPolicy.enabled`))?`forward . /etc/resolv.conf ${t.$n(e.getValue(`policies.networkPolicy.fallbackDns`))} {
          policy sequential
      }`:`forward . /etc/resolv.conf`}`,`      cache 30`,`      loop`,`      loadbalance`,`  }`,``,`  import /etc/coredns/custom/*.server`])}function _(e){return e.filter(e=>e!==null).join(`
`)}function v(e){return t.Kn(e.getValue(`networking.advanced.fallbackHostCluster`))}var y=`coredns.yaml`,b=`apiVersion: v1
kind: ServiceAccount
metadata:
  name: coredns
  namespace: kube-system`,x=`apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    kubernetes.io/bootstrapping: rbac-defaults
  name: system:coredns
rules:
  - apiGroups:
      - ""
    resources:
      - endpoints
      - services
      - pods
      - namespaces
    verbs:
      - list
      - watch
  - apiGroups:
      - discovery.k8s.io
    resources:
      - endpointslices
    verbs:
      - list
      - watch`,S=`apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  annotations:
    rbac.authorization.kubernetes.io/autoupdate: "true"
  labels:
    kubernetes.io/bootstrapping: rbac-defaults
  name: system:coredns
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: system:coredns
subjects:
  - kind: ServiceAccount
    name: coredns
    namespace: kube-system`;function C(e,{indent:n}){return t.Kn(e)?m(n,i.l(e)):null}function w(e,n,{indent:r}){return t.Kn(n)?_([m(r,`${e}:`),C(n,{indent:r+2})]):null}var T=`controlPlane.coredns.deployment`,E=`      securityContext:
        seccompProfile:
          type: RuntimeDefault`,D=`      volumes:
        - name: config-volume
          configMap:
            name: coredns
            items:
              - key: Corefile
                path: Corefile
              - key: NodeHosts
                path: NodeHosts
        - name: custom-config-volume
          configMap:
            name: coredns-custom
            optional: true`;function O(e,{k8sAppLabel:n,schedulingKeys:r}){let a=t=>e.getValue(`${T}.${t}`),o=t.Kn(e.getValue(`policies.podSecurityStandard`));return _([`apiVersion: apps/v1`,`kind: Deployment`,`metadata:`,`  name: coredns`,`  namespace: kube-system`,w(`annotations`,a(`annotations`),{indent:2}),`  labels:`,`    k8s-app: ${n}`,`    kubernetes.io/name: "CoreDNS"`,C(a(`labels`),{indent:4}),`spec:`,`  replicas: ${t.$n(a(`replicas`))}`,`  strategy:`,`    type: RollingUpdate`,`    rollingUpdate:`,`      maxUnavailable: 1`,`  selector:`,`    matchLabels:`,`      k8s-app: ${n}`,`  template:`,`    metadata:`,w(`annotations`,a(`pods.annotations`),{indent:6}),`      labels:`,`        k8s-app: ${n}`,C(a(`pods.labels`),{indent:8}),`    spec:`,`      priorityClassName: ${function(e){let n=e.getValue(`controlPlane.coredns.priorityClassName`);return n===void 0?``:i.c(t.$n(n))}(e)}`,`      serviceAccountName: coredns`,`      nodeSelector:`,`        kubernetes.io/os: linux`,C(a(`nodeSelector`),{indent:8}),...r.map(e=>w(e,a(e),{indent:6})),o?E:null,`      containers:`,_([`        - name: coredns`,`          image: ${function(e){let n=e.getValue(`${T}.image`);if(!t.Kn(n))return`{{.IMAGE}}`;let r=e.getValue(`controlPlane.advanced.defaultImageRegistry`);return t.Kn(r)?`${t.$n(r)}/${t.$n(n)}`:t.$n(n)}(e)}`,`          imagePullPolicy: IfNotPresent`,w(`resources`,e.getValue(`${T}.resources`),{indent:10}),`          args: [ "-conf", "/etc/coredns/Corefile" ]`,`          volumeMounts:`,`            - name: config-volume`,`              mountPath: /etc/coredns`,`              readOnly: true`,`            - name: custom-config-volume`,`              mountPath: /etc/coredns/custom`,`              readOnly: true`,`          securityContext:`,`            runAsNonRoot: true`,`            runAsUser: {{.RUN_AS_USER}}`,`            runAsGroup: {{.RUN_AS_GROUP}}`,`            allowPrivilegeEscalation: false`,`            capabilities:`,`              add:`,`                - NET_BIND_SERVICE`,`              drop:`,`                - ALL`,`            readOnlyRootFilesystem: true`,`          livenessProbe:`,k({path:`/health`,port:8080,delaySeconds:60,periodSeconds:10}),`          readinessProbe:`,k({path:`/ready`,port:8181,delaySeconds:0,periodSeconds:2})]),`      dnsPolicy: Default`,D])}function k({path:e,port:t,delaySeconds:n,periodSeconds:r}){return`            httpGet:
              path: ${e}
              port: ${t}
              scheme: HTTP
            initialDelaySeconds: ${n}
            periodSeconds: ${r}
            timeoutSeconds: 1
            successThreshold: 1
            failureThreshold: 3`}var A=`controlPlane.coredns.service`,j=`  ports:
    - name: dns
      port: 53
      targetPort: 1053
      protocol: UDP
    - name: dns-tcp
      port: 53
      targetPort: 1053
      protocol: TCP
    - name: metrics
      port: 9153
      protocol: TCP`;function M(e,{label:n,hasOwnPods:r}){let a=t=>e.getValue(`${A}.${t}`),o=r&&!t.Kn(a(`spec.selector`)),s=!t.Kn(a(`spec.ports`));return _([`apiVersion: v1`,`kind: Service`,`metadata:`,`  name: kube-dns`,`  namespace: kube-system`,`  annotations:`,`    prometheus.io/port: "9153"`,`    prometheus.io/scrape: "true"`,C(a(`annotations`),{indent:4}),`  labels:`,`    k8s-app: ${n}`,`    kubernetes.io/cluster-service: "true"`,`    kubernetes.io/name: "CoreDNS"`,C(a(`labels`),{indent:4}),`spec:`,m(2,i.l(a(`spec`))),o?`  selector:
    k8s-app: ${n}`:null,s?j:null])}function N(e){return n=>!F(n)||!n.versionSpecific.deploysControlPlanePods(n)?[]:[{apiVersion:`v1`,kind:`ConfigMap`,metadata:{name:P(n),namespace:a.j(n.release.namespace),...a.k(`annotations`,n.getValue(`controlPlane.advanced.globalMetadata.annotations`))},data:function(e,n){let r=e.getValue(`controlPlane.coredns.overwriteManifests`);return t.Kn(r)?f({[y]:m(2,t.$n(r))}):h(e)?f({Corefile:g(e,n.formatExtraDnsZones),[y]:m(2,`apiVersion: v1
kind: ConfigMap
metadata:
  name: coredns
  namespace: kube-system
data:
  NodeHosts: ""
---
${M(e,{label:n.k8sAppLabel,hasOwnPods:!1})}`)}):f({[y]:m(2,[b,x,S,`apiVersion: v1
kind: ConfigMap
metadata:
  name: coredns
  namespace: kube-system
data:
${m(2,`Corefile: |-
${g(e,n.formatExtraDnsZones)}`)}
  NodeHosts: ""`,O(e,n),M(e,{label:n.k8sAppLabel,hasOwnPods:!0})].join(`
---
`))})}(n,e)}]}function P(e){return`vc-coredns-${e.release.name}`}function F(e){return t.Kn(e.getValue(`controlPlane.coredns.enabled`))}var I=e.r({chart:()=>G}),L=c.t.versionSpecific,R=a.L(`controlPlane.advanced.virtualScheduler.enabled`),z=a.L(`experimental.multiNamespaceMode.enabled`),B=s.r(L.roleRules,{leases:a.g(a.P,a.h(`coordination.k8s.io`,[`leases`],a._.all))}),V=s.r(L.clusterRoleRules,{schedulerStorage:a.g(R,a.h(`storage.k8s.io`,[`storageclasses`,`csinodes`,`csidrivers`,`csistoragecapacities`],a._.getWatchList)),namespaces:a.g(z,a.h(``,[`namespaces`,`serviceaccounts`],[`create`,`delete`,...a._.patchAndUpdate,...a._.getWatchList]))}),H=s.r(L.conditionsNeedingClusterRole,{k8sDistroScheduler:null,hybridScheduling:null,multiNamespaceMode:{after:`nodeMetrics`,add:z},namespaces:null}),U={apiserver:{path:`/metrics`,isServed:a.M},"controller-manager":{path:`/controller-manager/metrics`,isServed:o.o},scheduler:{path:`/scheduler/metrics`,isServed:a.F(o.o,R)}},W={livenessProbe:{failureThreshold:60,initialDelaySeconds:60,periodSeconds:2},readinessProbe:{failureThreshold:60,periodSeconds:2},startupProbe:{failureThreshold:300,periodSeconds:6}},G=r.k(c.t,{templates:{"coredns-configmap.yaml":N({k8sAppLabel:`vcluster-kube-dns`,schedulingKeys:[`affinity`,`tolerations`,`topologySpreadConstraints`],formatExtraDnsZones:function(e){let n=e.getValue(`networking.advanced.clusterDomain`);return t.Kn(n)&&n!==`cluster.local`?` ${t.$n(n)}`:``}})},versionSpecific:{roleRules:B,clusterRoleRules:V,conditionsNeedingClusterRole:H,spansNamespaces:z,metricsEndpoints:U,buildExtraServicePorts:a.o,chooseDistro:e=>o.r(e,[o.a,o.i,a.T]),formatKubernetesImageTag:function(e){let n=e.getValue(`controlPlane.distro.k8s.version`),r=t.Kn(n)?n:e.getValue(`controlPlane.distro.k8s.image.tag`);return t.$n(r)},buildProbeTimings:function(e,t){let r=W[t];return n.t(e,`probes-without-timeout`)?{...r}:{...r,timeoutSeconds:3}},podFieldVariables:{POD_NAME:`metadata.name`,POD_IP:`status.podIP`,NODE_NAME:`spec.nodeName`},configFolder:`/var/vcluster`,buildBaseVolumes:e=>[...a.D(e),...F(e)?[{name:`coredns`,configMap:{name:P(e)}}]:[]],buildBaseVolumeMounts:e=>[...a.E(e),...function(e){return F(e)?[{name:`coredns`,mountPath:`/manifests/coredns`,readOnly:!0}]:[]}(e)]}});Object.defineProperty(exports,"n",{enumerable:!0,get:function(){return I}}),Object.defineProperty(exports,"r",{enumerable:!0,get:function(){return N}}),Object.defineProperty(exports,"t",{enumerable:!0,get:function(){return G}});