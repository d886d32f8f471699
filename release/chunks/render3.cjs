"use strict";Object.defineProperty(exports,Symbol.toStringTag,{value:`Module`});const e=require("./core-import.cjs"),t=require("./core-yaml.cjs"),n=require("./core-render.cjs"),r=require("./cli-common.cjs"),i=require("./cli-messages.cjs"),a=require("./load-release.cjs"),o=require("./render2.cjs"),s=require("./render-release.cjs"),c=require("./file-argument.cjs");var l={...o.r,output:r.m([`yaml`,`json`]),hideSecrets:{type:`flag`,help:`replace secrets and the data of Secrets by REPLACE-ME: for a review, not to install`},batch:r.l},u=r.n({usage:`Prints the Kubernetes objects that Helm would create.

Usage: vcluster-wizard render [FILE] [options]
       vcluster-wizard render --batch < requests > answers`,options:l,details:`The JSON output is {"docs": [{"source", "object"}], "config", "configHash"}. With --explain, each of the docs also has
"origins": [{"path", "settings", "role", "isYours"}], of which the longest matching path applies.

A Kubernetes version with two parts is completed as in Helm 3: 1.35 means 1.35.0. Helm 4 passes 1.35 to the chart as
it is, which changes image tags in charts 0.21 to 0.24; with three parts, both render the same.

A line of a batch is {"id", "chart", "values"} and optionally "release": {"name", "namespace", "isUpgrade"},
"kubeVersion" and "chartVersion"; "values" is the text of a values file. The answer is
{"id", "docs", "config", "configHash"}, or {"id", "error": {"kind", "message", "path"}} with a kind of
"yaml" (unreadable), "schema" (not allowed) or "template" (the chart fails).

Exit codes: 0 success, 1 Helm would reject the values, 2 usage error.`,allowPositionals:!0,run:async(e,t,n)=>{if(!e.batch)return d(c.t(`render`,e,n),t);if(e.trial)throw new i.t(`--trial takes one file, not --batch`);return await r.w(t,`render`),0}});async function d(t,n){let{output:a,hideSecrets:s}=t;if(a===`json`&&s)throw new i.t(`--hide-secrets takes only --output yaml`);let c=await o.t(t,n);if(!c.ok)return 1;if(a===`json`)return await r.B(n,`${i.i(c.output,2)}
`),0;let l=c.output.docs,u=t.explain?await f():e.Ir;if(s){let e=l.map(e=>p(e,n));await n.out(u(e))}else await r.B(n,u(l));return 0}async function f(){let{formatYamlWithOrigins:e}=await Promise.resolve().then(()=>require("./origins.cjs"));return e}function p(e,{secrets:t}){if(!e.object)return e;let r=n.u(e.object).values;return t?{...e,object:t.redactJson(r)}:{...e,object:r}}var m={...r.x,name:{type:`string`,argument:`NAME`,help:`virtual cluster to use, if the file contains several`}},h=r.n({usage:`Prints only the values that differ from the chart defaults, in the order of the chart.

Usage: vcluster-wizard values FILE [options]`,options:m,details:`Exit codes: 0 success, 1 Helm would reject the values, 2 usage error.`,allowPositionals:!0,run:(e,t,n)=>g(c.t(`values`,e,n),t)});async function g(n,o){if(n.file===void 0)throw new i.t(`--file is missing`);let c=await a.a(o,n,r.z),{kubeVersion:l}=r.z,u=s.t(o,c,{isUpgrade:!1,kubeVersion:l,arePlaceholdersFilled:!1});if(!u)return 1;let{catalog:d}=c.chart,f=t.yt(d.defaults,u.values),p=e.Lr(d,f);return await r.B(o,c.replaceInWholeFile(p)),0}exports.renderCommand=u,exports.valuesCommand=h;