"use strict";Object.defineProperty(exports,Symbol.toStringTag,{value:`Module`});const e=require("./cli-common.cjs"),t=require("./whatif.cjs"),n=require("./cli-messages.cjs"),r=require("./config-without-values.cjs"),i=require("./options4.cjs"),a=require("./report2.cjs"),o=require("./team-options.cjs"),s=require("./file-argument.cjs");var c=2,l=0,u=1,d=e.n({usage:`Shows what still works when a pod, node, zone, volume or the host API server fails, for how long, and what to do.

Usage: vcluster-wizard whatif [FILE] [options]
       vcluster-wizard whatif --batch < lines > answers`,options:i.n,details:`Without --nodes, there are as many nodes as the pods need. Placement and times were measured with the scheduler and
controllers of Kubernetes 1.36 and their defaults, on simulated nodes; image pulls may add to them. Not covered: slow disks,
network partitions, a second failure during recovery. For Standalone, --nodes is the number of machines.

In the JSON output, "outlives" says whether the API survives the failure of any one node or zone: "always" (rules ensure
it), "as placed" (probably) or "no" (not assured). "upgrade" has the same for the time after all nodes were drained in turn;
"refused" lists evictions that a disruption budget rejects, and "evict" the pods to delete afterwards. Each failure has its
"event" and "outcome", in the format of a batch.

A line of a batch is {"id", "cluster": {"nodes": [[NAME, ZONE]], "kube": MINOR}, "vcluster": {"store", "replicas",
"members", "dns", "disk", "etcdDisk", "toleration", "lease", "rules", "budgets"}, "event"}, with one event of restart,
drain, upgrade, nodes, removed, disks, store and host; pods are called cp-0, etcd-0 and dns-0. The answer is {"id", "api",
"sync", "dns", "workloads", "statefulWorkloads", "pending", "back", "refused", "outlives"}, or {"id", "error"}.

Exit codes: 0 success, 1 Helm would reject the values, 2 usage error.`,allowPositionals:!0,run:async(i,d,f)=>{let p=s.t(`whatif`,i,f);if(p.batch)return await e.w(d,`whatif`),l;if(p.printConfig){let e=p.file?.[0],t=await r.h(d,p,e);return await o.n(d,`whatif`,p,t),l}let m=await t.t(p,d);return m.ok?(p.output===`json`?await d.out(`${n.i(m.report,c)}
`):await d.out(a.t(m)),l):u}});exports.whatifCommand=d;