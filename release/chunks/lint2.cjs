"use strict";Object.defineProperty(exports,Symbol.toStringTag,{value:`Module`});const e=require("./cli-common.cjs"),t=require("./lint.cjs"),n=require("./set-values.cjs"),r=require("./config-without-values.cjs"),i=require("./team-options.cjs"),a=require("./cli-messages.cjs"),o=require("./options2.cjs");var s=e.n({usage:`Finds values that Helm, the API server, the scheduler or the control plane will reject, and settings that are risky.

Usage: vcluster-wizard lint [FILE or FOLDER ...] [options]
       vcluster-wizard lint --batch < requests > answers`,options:o.n,details:`Each FILE is checked by itself; -f merges files into one configuration. In a FOLDER, files that install vCluster are checked,
and values files with "controlPlane" or "vcluster" in their path. Flux, Argo CD and Kustomize are evaluated: each virtual cluster
is checked with all of its values, and findings name the file that sets them. What can hide or change a virtual
cluster and cannot be evaluated is a warning, file-not-checked. It is an error if a file is broken or missing, or
if nothing was checked.

Rules that need to know the host cluster are skipped unless you describe it. Findings without a place in the file
are reported at 1:1. A line of a batch is {"id", "chart", "values"} and optionally "release": {"name",
"namespace", "isUpgrade"}, "kubeVersion" and "cluster": {"intent", "platform", "nodes", "zones", "licence",
"previous": {"chart", "values"}}; the answer is {"id", "findings": [{"rule", "severity", "path", "message", "fix"}]},
or {"id", "error": {"kind", "message"}} for a line that cannot be understood.

Exit codes: 0 no errors, 1 errors found, 2 usage error. With --fail-on, warnings or all findings count as well.`,allowPositionals:!0,run:async(t,o,s)=>{if(t.printConfig){let e=await r.h(o,t,s[0]??t.file?.[0]);return await i.n(o,`lint`,t,e),0}if(t.batch)return await e.w(o,t.includeText?`lint-with-text`:`lint`),0;let l=await o.expandWildcards?.(s)??s;(function(e,t){let{output:r,fix:i,write:o,file:s=[]}=e;if(!i){if(o)throw new a.t(`--write needs --fix`);return}if(s.length>1)throw new a.t(`--fix takes one file`);if(n.r.some(t=>e[t]))throw new a.t(`--fix changes the file, so it takes no --set`);let c=[...s,...t],l=c.length===0||c.includes(`-`);if(o&&l)throw new a.t(`--write needs a file`);if(!o&&r!==`text`)throw new a.t(`--output ${r} with --fix needs --write, because the values are printed`)})(t,l);let{output:u,verbose:d,all:f,includeText:p,write:m=!1}=t,h={output:u,verbose:d,all:f,includeText:p,colours:o.colours,secrets:o.secrets},g={...t,paths:l};if(!t.fix)return c(g,h,o);let{fixFiles:_}=await Promise.resolve().then(()=>require("./fix.cjs"));return _(g,{...h,write:m},o)}});async function c(n,r,i){let{releases:a,coverage:o,exitCode:s}=await t.a(n,i),c=t.o(a,r,o);return r.output===`text`&&!c.trimEnd().includes(`
`)?await e.B(i,c):await i.out(c),s}exports.lintCommand=s;