"use strict";const e=require("./rolldown-runtime.cjs"),t=require("./core-import.cjs"),n=require("./templates.cjs"),r=require("./core-render.cjs"),i=require("./template-set.cjs"),a=require("./v0.32.cjs"),o=require("./v0.36.cjs"),s=require("./v0.26.cjs");var c=/^[\n -~]*$/,l=/^ *(?=[^ \n])/,u=/\n+$/;function d(e){return function(e){let t=Object.keys(e).at(-1),n=[];for(let[r,i]of Object.entries(e)){let e=f(r===t?i.trimEnd():i);if(e===null)return null;n.push([r,e])}return Object.fromEntries(n)}(e)??function(e){let n=Object.entries(e).map(([e,t])=>`  ${e}: |-
${p(2,t)}
`);return t.On(`data:
${n.join(``).trimEnd()}
`).data}(e)}function f(e){if(!c.test(e))return null;let[t]=l.exec(e)??[];if(t===void 0)return null;let n=e.split(`
`);return n.every(e=>e.startsWith(t)||e.trim()===``)?n.map(e=>e.slice(t.length)).join(`
`).replace(u,``):null}function p(e,t){let n=` `.repeat(e);return n+t.replaceAll(`
`,`
${n}`)}function m(e){return t.vn(e.getValue(`controlPlane.coredns.embedded`))}function h(e,n){let r=e.getValue(`controlPlane.coredns.overwriteConfig`);if(t.vn(r))return p(8,t.Tn(r));let i=m(e),a=i&&t.vn(e.getValue(`networking.resolveDNS`)),o=t.vn(e.getValue(`networking.advanced.proxyKubelets.byHostname`)),s=_(e)?`cluster.local `:``;return g([`  .:1053 {`,`      errors`,`      health`,`      ready`,a?`      vcluster`:null,o?`      rewrite name regex .*\\.nodes\\.vcluster\\.com kubernetes.default.svc.cluster.local`:null,`      kubernetes${n(e)} cluster.local in-addr.arpa ip6.arpa {`,i?`          kubeconfig /data/vcluster/admin.conf`:null,`          pods insecure`,`          fallthrough ${s}in-addr.arpa ip6.arpa`,`      }`,`      hosts /etc/NodeHosts {`,`          ttl 60`,`          reload 15s`,`          fallthrough`,`      }`,`      prometheus :9153`,`      ${_(e)?`forward . {{.HOST_CLUSTER_DNS}}`:t.vn(e.getValue(`policies.networkPolicy.enabled`))?`forward . /etc/resolv.conf ${t.Tn(e.getValue(`policies.networkPolicy.fallbackDns`))} {
          policy sequential
      }`:`forward . /etc/resolv.conf`}`,`      cache 30`,`      loop`,`      loadbalance`,`  }`,``,`  import /etc/coredns/custom/*.server`])}function g(e){return e.filter(e=>e!==null).join(`
`)}function _(e){return t.vn(e.getValue(`networking.advanced.fallbackHostCluster`))}var v=`coredns.yaml`,y=`apiVersion: v1
kind: ServiceAccount
metadata:
  name: coredns
  namespace: kube-system`,b=`apiVersion: rbac.authorization.k8s.io/v1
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
      - watch`,x=`apiVersion: rbac.authorization.k8s.io/v1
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
    namespace: kube-system`;function S(e,{indent:n}){return t.vn(e)?p(n,i.l(e)):null}function C(e,n,{indent:r}){return t.vn(n)?g([p(r,`${e}:`),S(n,{indent:r+2})]):null}var w=`controlPlane.coredns.deployment`,T=`      securityContext:
        seccompProfile:
          type: RuntimeDefault`,E=`      volumes:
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
            optional: true`;function D(e,{k8sAppLabel:n,schedulingKeys:r}){let a=t=>e.getValue(`${w}.${t}`),o=t.vn(e.getValue(`policies.podSecurityStandard`));return g([`apiVersion: apps/v1`,`kind: Deployment`,`metadata:`,`  name: coredns`,`  namespace: kube-system`,C(`annotations`,a(`annotations`),{indent:2}),`  labels:`,`    k8s-app: ${n}`,`    kubernetes.io/name: "CoreDNS"`,S(a(`labels`),{indent:4}),`spec:`,`  replicas: ${t.Tn(a(`replicas`))}`,`  strategy:`,`    type: RollingUpdate`,`    rollingUpdate:`,`      maxUnavailable: 1`,`  selector:`,`    matchLabels:`,`      k8s-app: ${n}`,`  template:`,`    metadata:`,C(`annotations`,a(`pods.annotations`),{indent:6}),`      labels:`,`        k8s-app: ${n}`,S(a(`pods.labels`),{indent:8}),`    spec:`,`      priorityClassName: ${function(e){let n=e.getValue(`controlPlane.coredns.priorityClassName`);return n===void 0?``:i.c(t.Tn(n))}(e)}`,`      serviceAccountName: coredns`,`      nodeSelector:`,`        kubernetes.io/os: linux`,S(a(`nodeSelector`),{indent:8}),...r.map(e=>C(e,a(e),{indent:6})),o?T:null,`      containers:`,g([`        - name: coredns`,`          image: ${function(e){let n=e.getValue(`${w}.image`);if(!t.vn(n))return`{{.IMAGE}}`;let r=e.getValue(`controlPlane.advanced.defaultImageRegistry`);return t.vn(r)?`${t.Tn(r)}/${t.Tn(n)}`:t.Tn(n)}(e)}`,`          imagePullPolicy: IfNotPresent`,C(`resources`,e.getValue(`${w}.resources`),{indent:10}),`          args: [ "-conf", "/etc/coredns/Corefile" ]`,`          volumeMounts:`,`            - name: config-volume`,`              mountPath: /etc/coredns`,`              readOnly: true`,`            - name: custom-config-volume`,`              mountPath: /etc/coredns/custom`,`              readOnly: true`,`          securityContext:`,`            runAsNonRoot: true`,`            runAsUser: {{.RUN_AS_USER}}`,`            runAsGroup: {{.RUN_AS_GROUP}}`,`            allowPrivilegeEscalation: false`,`            capabilities:`,`              add:`,`                - NET_BIND_SERVICE`,`              drop:`,`                - ALL`,`            readOnlyRootFilesystem: true`,`          livenessProbe:`,O({path:`/health`,port:8080,delaySeconds:60,periodSeconds:10}),`          readinessProbe:`,O({path:`/ready`,port:8181,delaySeconds:0,periodSeconds:2})]),`      dnsPolicy: Default`,E])}function O({path:e,port:t,delaySeconds:n,periodSeconds:r}){return`            httpGet:
              path: ${e}
              port: ${t}
              scheme: HTTP
            initialDelaySeconds: ${n}
            periodSeconds: ${r}
            timeoutSeconds: 1
            successThreshold: 1
            failureThreshold: 3`}var k=`controlPlane.coredns.service`,A=`  ports:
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
      protocol: TCP`;function j(e,{label:n,hasOwnPods:r}){let a=t=>e.getValue(`${k}.${t}`),o=r&&!t.vn(a(`spec.selector`)),s=!t.vn(a(`spec.ports`));return g([`apiVersion: v1`,`kind: Service`,`metadata:`,`  name: kube-dns`,`  namespace: kube-system`,`  annotations:`,`    prometheus.io/port: "9153"`,`    prometheus.io/scrape: "true"`,S(a(`annotations`),{indent:4}),`  labels:`,`    k8s-app: ${n}`,`    kubernetes.io/cluster-service: "true"`,`    kubernetes.io/name: "CoreDNS"`,S(a(`labels`),{indent:4}),`spec:`,p(2,i.l(a(`spec`))),o?`  selector:
    k8s-app: ${n}`:null,s?A:null])}function M(e){return r=>!P(r)||!r.versionSpecific.deploysControlPlanePods(r)?[]:[{apiVersion:`v1`,kind:`ConfigMap`,metadata:{name:N(r),namespace:n.z(r.release.namespace),...n.L(`annotations`,r.getValue(`controlPlane.advanced.globalMetadata.annotations`))},data:function(e,n){let r=e.getValue(`controlPlane.coredns.overwriteManifests`);return t.vn(r)?d({[v]:p(2,t.Tn(r))}):m(e)?d({Corefile:h(e,n.formatExtraDnsZones),[v]:p(2,`apiVersion: v1
kind: ConfigMap
metadata:
  name: coredns
  namespace: kube-system
data:
  NodeHosts: ""
---
${j(e,{label:n.k8sAppLabel,hasOwnPods:!1})}`)}):d({[v]:p(2,[y,b,x,`apiVersion: v1
kind: ConfigMap
metadata:
  name: coredns
  namespace: kube-system
data:
${p(2,`Corefile: |-
${h(e,n.formatExtraDnsZones)}`)}
  NodeHosts: ""`,D(e,n),j(e,{label:n.k8sAppLabel,hasOwnPods:!0})].join(`
---
`))})}(r,e)}]}function N(e){return`vc-coredns-${e.release.name}`}function P(e){return t.vn(e.getValue(`controlPlane.coredns.enabled`))}var F=e.r({chart:()=>W}),I=s.t.versionSpecific,L=n.G(`controlPlane.advanced.virtualScheduler.enabled`),R=n.G(`experimental.multiNamespaceMode.enabled`),z=o.r(I.roleRules,{leases:n.S(n.H,n.x(`coordination.k8s.io`,[`leases`],n.C.all))}),B=o.r(I.clusterRoleRules,{schedulerStorage:n.S(L,n.x(`storage.k8s.io`,[`storageclasses`,`csinodes`,`csidrivers`,`csistoragecapacities`],n.C.getWatchList)),namespaces:n.S(R,n.x(``,[`namespaces`,`serviceaccounts`],[`create`,`delete`,...n.C.patchAndUpdate,...n.C.getWatchList]))}),V=o.r(I.conditionsNeedingClusterRole,{k8sDistroScheduler:null,hybridScheduling:null,multiNamespaceMode:{after:`nodeMetrics`,add:R},namespaces:null}),H={apiserver:{path:`/metrics`,isServed:n.B},"controller-manager":{path:`/controller-manager/metrics`,isServed:a.o},scheduler:{path:`/scheduler/metrics`,isServed:n.U(a.o,L)}},U={livenessProbe:{failureThreshold:60,initialDelaySeconds:60,periodSeconds:2},readinessProbe:{failureThreshold:60,periodSeconds:2},startupProbe:{failureThreshold:300,periodSeconds:6}},W=r.M(s.t,{templates:{"coredns-configmap.yaml":M({k8sAppLabel:`vcluster-kube-dns`,schedulingKeys:[`affinity`,`tolerations`,`topologySpreadConstraints`],formatExtraDnsZones:function(e){let n=e.getValue(`networking.advanced.clusterDomain`);return t.vn(n)&&n!==`cluster.local`?` ${t.Tn(n)}`:``}})},versionSpecific:{roleRules:z,clusterRoleRules:B,conditionsNeedingClusterRole:V,spansNamespaces:R,metricsEndpoints:H,buildExtraServicePorts:n.o,chooseDistro:e=>a.r(e,[a.a,a.i,n.M]),formatKubernetesImageTag:function(e){let n=e.getValue(`controlPlane.distro.k8s.version`),r=t.vn(n)?n:e.getValue(`controlPlane.distro.k8s.image.tag`);return t.Tn(r)},buildProbeTimings:function(e,t){let r=U[t];return n.N(e,`probes-without-timeout`)?{...r}:{...r,timeoutSeconds:3}},podFieldVariables:{POD_NAME:`metadata.name`,POD_IP:`status.podIP`,NODE_NAME:`spec.nodeName`},configFolder:`/var/vcluster`,buildBaseVolumes:e=>[...n.F(e),...P(e)?[{name:`coredns`,configMap:{name:N(e)}}]:[]],buildBaseVolumeMounts:e=>[...n.P(e),...function(e){return P(e)?[{name:`coredns`,mountPath:`/manifests/coredns`,readOnly:!0}]:[]}(e)]}});Object.defineProperty(exports,"n",{enumerable:!0,get:function(){return F}}),Object.defineProperty(exports,"r",{enumerable:!0,get:function(){return M}}),Object.defineProperty(exports,"t",{enumerable:!0,get:function(){return W}});