import{parseArgs as e}from"node:util";import{l,u}from"./patch-text.js";import{t}from"./render.js";import{i}from"./coalesce.js";import{n}from"./answer2.js";import{n as o}from"./batch.js";import{l as a}from"./command.js";import{t as c}from"./usage-error.js";import{f,s,x as d}from"./given.js";import{n as r}from"./print.js";var p=`Prints the Kubernetes objects that Helm would create.

Usage: vcluster-wizard render [options]
       vcluster-wizard render --batch < requests > answers

  -f, --file FILE        values file, HelmRelease, Application or other file that "convert" reads, - for standard input; several are merged
      --set KEY=VALUE    single values; also --set-string, --set-json, --set-file and --set-literal, as in Helm
      --chart CHART      chart version, or your own chart as .tgz or directory (from the file, else the newest with its settings)
      --name NAME        release name (from the file, else ${a.name})
      --namespace NS     namespace of the release (from the file, else ${a.namespace})
      --kube-version V   Kubernetes version of the host cluster (${a.kubeVersion})
      --upgrade          treat it as helm upgrade, not helm install
  -o, --output FORMAT    yaml, or json: {"docs": [{"source", "object"}], "config", "configHash"} (yaml)
      --batch            one JSON object per line in, one per line out, in order

A Kubernetes version with two parts is completed as in Helm 3: 1.35 means 1.35.0. Helm 4 passes 1.35 to the chart as
it is, which changes image tags in charts 0.21 to 0.24; with three parts, both render the same.

A line of a batch is {"id", "chart", "values"} and optionally "release": {"name", "namespace", "isUpgrade"},
"kubeVersion" and "chartVersion"; "values" is the text of a values file. The answer is
{"id", "docs", "config", "configHash"}, or {"id", "error": {"kind", "message", "path"}} with a kind of
"yaml" (unreadable), "schema" (not allowed) or "template" (the chart fails).

Exit codes: 0 success, 1 Helm would reject the values, 2 usage error.
`,m={file:{type:`string`,short:`f`,multiple:!0},...d,chart:{type:`string`},name:{type:`string`},namespace:{type:`string`},"kube-version":{type:`string`,default:a.kubeVersion},upgrade:{type:`boolean`,default:!1},output:{type:`string`,short:`o`,default:`yaml`},batch:{type:`boolean`,default:!1}},h={help:p,run:async(l,u)=>{let{values:t}=e({args:[...l],options:m,strict:!0});if(!t.batch)return g(t,u);if(l.length>1)throw new c(`--batch takes no other option; each line has its own`);return await o(u,`render`),0}};async function g(e,u){let{output:i,"kube-version":o}=e;if(i!==`yaml`&&i!==`json`)throw new c(`unknown output format "${i}"`);if(!t(o))throw new c(`"${o}" is not a valid Kubernetes version`);let d=await s(u,e,a),p=f(u,d,{isUpgrade:e.upgrade,kubeVersion:o});return p?(await u.out(i===`json`?`${r(n(p),2)}
`:l(p.manifests)),0):1}var _={file:{type:`string`,short:`f`,multiple:!0},...d,chart:{type:`string`},name:{type:`string`}},v={help:`Prints only the values that differ from the chart defaults, in the order of the chart.

Usage: vcluster-wizard values -f FILE [options]

  -f, --file FILE      values file, HelmRelease, Application or other file that "convert" reads, - for standard input; several are merged
      --set KEY=VALUE  single values; also --set-string, --set-json, --set-file and --set-literal, as in Helm
      --chart CHART    chart version, or your own chart as .tgz or directory (from the file, else the newest with its settings)
      --name NAME      virtual cluster to use, if the file contains several

Exit codes: 0 success, 1 Helm would reject the values, 2 usage error.
`,run:async(l,t)=>{let{values:n}=e({args:[...l],options:_,strict:!0});if(n.file===void 0)throw new c(`--file is missing`);let o=await s(t,n,a),{kubeVersion:d}=a,r=f(t,o,{isUpgrade:!1,kubeVersion:d,isFilled:!1});if(!r)return 1;let{catalog:p}=o.version;return await t.out(o.whole(u(p,i(p.defaults,r.values)))),0}};export{v as n,h as t};