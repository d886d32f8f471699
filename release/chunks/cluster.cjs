"use strict";Object.defineProperty(exports,Symbol.toStringTag,{value:`Module`});const e=require("./core-render.cjs"),t=require("./cli-common.cjs"),n=require("./host-files.cjs"),r=require("./cli-messages.cjs"),i=require("./config-without-values.cjs"),a=require("./load-release.cjs");var o=/^[\w,-]+$/,s={describeHost:l(`get`,n.d,`-A`,`-o`,d(n.u)),listVirtualClusters:l(`get`,n.p,`-A`,`-l`,`app in (vcluster,vcluster-etcd)`,`-o`,d(n.f))};function c({program:e,args:n,text:r},i){return{program:e,args:[...n,`--context=${i}`],text:`${r} --context=${t.Lc(i)}`}}function l(...e){return{program:`kubectl`,args:e,text:[`kubectl`,...e.map(u)].join(` `)}}function u(e){return o.test(e)?e:`"${e}"`}function d(e){return`custom-columns=${Object.entries(e).map(([e,t])=>`${e}:${t}`).join(`,`)}`}async function f(t,n,o){let s=await a.a(t,o,e.ct.release),{inputFiles:c,importResult:l,chart:u}=s;if(!a.s(t,c,l))return null;let d=i.a(l,i.t(o,s,n),u);if(!d.config)throw new r.t(`these values cannot be read`);return d.hostCheckResults}var p={run:{type:`flag`,help:`run exactly the two commands with your kubectl. They only read, and no Secrets`},context:{type:`string`,argument:`NAME`,help:`with --run: the context of kubectl to use`,defaultDescription:`the current one`},output:t.m([`text`,`json`,`kubectl`]),...t.f(e.ct.release)},m=`# The host cluster
${s.describeHost.text}

# Running virtual clusters
${s.listVirtualClusters.text}
`,h=`This is not the output of kubectl, or a part of it was cut off. "vcluster-wizard cluster" prints the commands to run.`,g=t.n({usage:`Shows facts about the host cluster: nodes, classes, drivers, namespaces, quotas and running virtual clusters.

Usage: vcluster-wizard cluster                       print the two commands that read them
       vcluster-wizard cluster FILE ...              read their output, - for standard input
       vcluster-wizard cluster --run                 run the two commands, and read their output
       vcluster-wizard cluster FILE ... -f VALUES    also check what these values need from the host cluster

FILE contains the output of these commands. The usual tables of "kubectl get", its JSON and YAML, and "helm list" are read as
well, but prove less. Several outputs can be in one file. Of several files, later ones replace the kinds that they list.`,options:p,details:`With --run, the format "kubectl" prints what kubectl printed, to save it for the option "cluster" of other commands.

In the JSON output, a list is null if it was not read, and empty if nothing exists. With -f, "checks" contains true, false or
null (not known) for each requirement: {"storageclass/gp3": true}.

Exit codes: 0 success, 1 the text has no facts, or they are about a virtual cluster, 2 usage error.`,allowPositionals:!0,run:async(e,i,a)=>{if(function(e,n){let{run:i,file:a}=e,o=n.length>0;if(i){if(o)throw new r.t(`--run reads the cluster, so it takes no file`)}else{if(t.ai(`--output`,e.output,[`text`,`json`]),e.context!==void 0)throw new r.t(`--context needs --run`);if(a&&!o)throw new r.t(`-f needs a file with the output of kubectl`)}}(e,a),e.run)return _(i,e);if(a.length===0)return await i.out(`${m}
`),0;let{facts:o,cause:s}=await n.a(i,a);return s!==null&&i.err(`${s}
`),b(i,o,e,h)}});async function _(e,i){let{runProgram:a}=e;if(!a)throw new r.t(`--run needs a terminal`);let o=i.context??await e.currentContext?.()??null,s=o===null?`the current context`:`the context ${o}`;e.err(`Reading ${s} with kubectl:
`);let c=await v(e,a,i.context),l=n.i({sourceName:`kubectl`,text:c});if(!(i.output===`kubectl`&&n.n(l)))return b(e,l,i,`kubectl could not read the cluster.`);let u=o===null?``:`, context ${o}`;return await t.V(e,`# ${new Date().toISOString()}${u}
${c}`),0}async function v(e,t,n){let r=[];for(let i of Object.values(s)){let a=n===void 0?i:c(i,n);e.err(`  ${a.text}
`);let{stdout:o,stderr:s}=await y(t,a.program,a.args);e.err(s),r.push(o,s)}return r.filter(e=>e!==``).join(`
`)}async function y(e,t,n){try{return await e(t,n)}catch(e){let n=r.n(e),i=n.includes(`ENOENT`)?`${t} was not found. Run the commands elsewhere, and name the file with their output`:`${t} cannot be run: ${n}`;throw new r.t(i,{cause:e})}}async function b(e,t,i,a){let o=null;if(i.file&&!(o=await f(e,t,i)))return 1;let s=n.n(t)?t.isVirtual?n.o:null:a,c=s===null;return c||e.err(`${s}
`),i.output===`json`?await e.out(function(e,t){if(!t)return`${r.i(e,2)}
`;let n=Object.fromEntries(t.map(({id:e,isMet:t})=>[e,t]));return`${r.i({...e,checks:n},2)}
`}(t,o)):c&&await e.out(function(e,t){let i=t?`
${function(e){if(e.length===0)return`Checks: none
`;let t=e.map(({isMet:e,title:t,command:n})=>[``,e===null?`not known`:e?`yes`:`no`,t,e===null?n:``]);return`Checks
${r.r(t)}`}(t)}`:``;return r.a(n.s(e)+i)}(t,o)),+!c}exports.clusterCommand=g;