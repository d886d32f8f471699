"use strict";Object.defineProperty(exports,Symbol.toStringTag,{value:`Module`});const e=require("./core-render.cjs"),t=require("./group-by.cjs"),n=require("./host-files.cjs"),r=require("./command.cjs"),i=require("./cli-messages.cjs"),a=require("./check-values.cjs"),o=require("./load-release.cjs"),s=require("./config-without-values.cjs"),c=require("./cli-common.cjs");var l=/^[\w,-]+$/,u={describeHost:f(`get`,n.l,`-A`,`-o`,m(n.c)),listVirtualClusters:f(`get`,n.d,`-A`,`-l`,`app in (vcluster,vcluster-etcd)`,`-o`,m(n.u))};function d({program:e,args:n,text:r},i){return{program:e,args:[...n,`--context=${i}`],text:`${r} --context=${t.N(i)}`}}function f(...e){return{program:`kubectl`,args:e,text:[`kubectl`,...e.map(p)].join(` `)}}function p(e){return l.test(e)?e:`"${e}"`}function m(e){return`custom-columns=${Object.entries(e).map(([e,t])=>`${e}:${t}`).join(`,`)}`}async function h(t,n,r){let c=await o.a(t,r,e.dt.release),{inputFiles:l,importResult:u,chart:d}=c;if(!o.s(t,l,u))return null;let f=a.r(u,s.t(r,c,n),d);if(!f.config)throw new i.t(`these values cannot be read`);return f.hostCheckResults}var g={run:{type:`flag`,help:`run exactly the two commands with your kubectl. They only read, and no Secrets`},context:{type:`string`,argument:`NAME`,help:`with --run: the context of kubectl to use`,defaultDescription:`the current one`},output:c.s([`text`,`json`,`kubectl`]),...c.a(e.dt.release)},_=`# The host cluster
${u.describeHost.text}

# Running virtual clusters
${u.listVirtualClusters.text}
`,v=`This is not the output of kubectl, or a part of it was cut off. "vcluster-wizard cluster" prints the commands to run.`,y=c.n({usage:`Shows facts about the host cluster: nodes, classes, drivers, namespaces, quotas and running virtual clusters.

Usage: vcluster-wizard cluster                       print the two commands that read them
       vcluster-wizard cluster FILE ...              read their output, - for standard input
       vcluster-wizard cluster --run                 run the two commands, and read their output
       vcluster-wizard cluster FILE ... -f VALUES    also check what these values need from the host cluster

FILE contains the output of these commands. The usual tables of "kubectl get", its JSON and YAML, and "helm list" are read as
well, but prove less. Several outputs can be in one file. Of several files, later ones replace the kinds that they list.`,options:g,details:`With --run, the format "kubectl" prints what kubectl printed, to save it for the option "cluster" of other commands.

In the JSON output, a list is null if it was not read, and empty if nothing exists. With -f, "checks" contains true, false or
null (not known) for each requirement: {"storageclass/gp3": true}.

Exit codes: 0 success, 1 the text has no facts, or they are about a virtual cluster, 2 usage error.`,allowPositionals:!0,run:async(e,t,r)=>(function(e,t){let{run:n,file:r}=e,a=t.length>0;if(n){if(a)throw new i.t(`--run reads the cluster, so it takes no file`)}else{if(c.R(`--output`,e.output,[`text`,`json`]),e.context!==void 0)throw new i.t(`--context needs --run`);if(r&&!a)throw new i.t(`-f needs a file with the output of kubectl`)}}(e,r),e.run?b(t,e):r.length===0?(await t.out(`${_}
`),0):C(t,await n.a(t,r),e,v))});async function b(e,t){let{runProgram:a}=e;if(!a)throw new i.t(`--run needs a terminal`);let o=t.context??await e.currentContext?.()??null,s=o===null?`the current context`:`the context ${o}`;e.err(`Reading ${s} with kubectl:
`);let c=await x(e,a,t.context),l=n.i({sourceName:`kubectl`,text:c});if(!(t.output===`kubectl`&&n.n(l)))return C(e,l,t,`kubectl could not read the cluster.`);let u=o===null?``:`, context ${o}`;return await r.i(e,`# ${new Date().toISOString()}${u}
${c}`),0}async function x(e,t,n){let r=[];for(let i of Object.values(u)){let a=n===void 0?i:d(i,n);e.err(`  ${a.text}
`);let{stdout:o,stderr:s}=await S(t,a.program,a.args);e.err(s),r.push(o,s)}return r.filter(e=>e!==``).join(`
`)}async function S(e,t,n){try{return await e(t,n)}catch(e){let n=i.n(e),r=n.includes(`ENOENT`)?`${t} was not found. Run the commands elsewhere, and name the file with their output`:`${t} cannot be run: ${n}`;throw new i.t(r,{cause:e})}}async function C(e,t,r,a){let o=null;if(r.file&&!(o=await h(e,t,r)))return 1;let s=n.n(t)?t.isVirtual?n.o:null:a,c=s===null;return c||e.err(`${s}
`),r.output===`json`?await e.out(function(e,t){if(!t)return`${i.i(e,2)}
`;let n=Object.fromEntries(t.map(({id:e,isMet:t})=>[e,t]));return`${i.i({...e,checks:n},2)}
`}(t,o)):c&&await e.out(function(e,t){let r=t?`
${function(e){if(e.length===0)return`Checks: none
`;let t=e.map(({isMet:e,title:t,command:n})=>[``,e===null?`not known`:e?`yes`:`no`,t,e===null?n:``]);return`Checks
${i.r(t)}`}(t)}`:``;return i.a(n.s(e)+r)}(t,o)),+!c}exports.clusterCommand=y;