"use strict";Object.defineProperty(exports,Symbol.toStringTag,{value:`Module`});const e=require("./core-render.cjs"),t=require("./cli-common.cjs"),n=require("./host-files.cjs"),r=require("./command.cjs"),i=require("./cli-messages.cjs"),a=require("./config-without-values.cjs"),o=require("./load-release.cjs");var s=/^[\w,-]+$/,c={describeHost:u(`get`,n.u,`-A`,`-o`,f(n.l)),listVirtualClusters:u(`get`,n.f,`-A`,`-l`,`app in (vcluster,vcluster-etcd)`,`-o`,f(n.d))};function l({program:e,args:n,text:r},i){return{program:e,args:[...n,`--context=${i}`],text:`${r} --context=${t.Ot(i)}`}}function u(...e){return{program:`kubectl`,args:e,text:[`kubectl`,...e.map(d)].join(` `)}}function d(e){return s.test(e)?e:`"${e}"`}function f(e){return`custom-columns=${Object.entries(e).map(([e,t])=>`${e}:${t}`).join(`,`)}`}async function p(t,n,r){let s=await o.a(t,r,e.ct.release),{inputFiles:c,importResult:l,chart:u}=s;if(!o.s(t,c,l))return null;let d=a.a(l,a.t(r,s,n),u);if(!d.config)throw new i.t(`these values cannot be read`);return d.hostCheckResults}var m={run:{type:`flag`,help:`run exactly the two commands with your kubectl. They only read, and no Secrets`},context:{type:`string`,argument:`NAME`,help:`with --run: the context of kubectl to use`,defaultDescription:`the current one`},output:t.m([`text`,`json`,`kubectl`]),...t.f(e.ct.release)},h=`# The host cluster
${c.describeHost.text}

# Running virtual clusters
${c.listVirtualClusters.text}
`,g=`This is not the output of kubectl, or a part of it was cut off. "vcluster-wizard cluster" prints the commands to run.`,_=t.n({usage:`Shows facts about the host cluster: nodes, classes, drivers, namespaces, quotas and running virtual clusters.

Usage: vcluster-wizard cluster                       print the two commands that read them
       vcluster-wizard cluster FILE ...              read their output, - for standard input
       vcluster-wizard cluster --run                 run the two commands, and read their output
       vcluster-wizard cluster FILE ... -f VALUES    also check what these values need from the host cluster

FILE contains the output of these commands. The usual tables of "kubectl get", its JSON and YAML, and "helm list" are read as
well, but prove less. Several outputs can be in one file. Of several files, later ones replace the kinds that they list.`,options:m,details:`With --run, the format "kubectl" prints what kubectl printed, to save it for the option "cluster" of other commands.

In the JSON output, a list is null if it was not read, and empty if nothing exists. With -f, "checks" contains true, false or
null (not known) for each requirement: {"storageclass/gp3": true}.

Exit codes: 0 success, 1 the text has no facts, or they are about a virtual cluster, 2 usage error.`,allowPositionals:!0,run:async(e,r,a)=>(function(e,n){let{run:r,file:a}=e,o=n.length>0;if(r){if(o)throw new i.t(`--run reads the cluster, so it takes no file`)}else{if(t.W(`--output`,e.output,[`text`,`json`]),e.context!==void 0)throw new i.t(`--context needs --run`);if(a&&!o)throw new i.t(`-f needs a file with the output of kubectl`)}}(e,a),e.run?v(r,e):a.length===0?(await r.out(`${h}
`),0):x(r,await n.a(r,a),e,g))});async function v(e,t){let{runProgram:a}=e;if(!a)throw new i.t(`--run needs a terminal`);let o=t.context??await e.currentContext?.()??null,s=o===null?`the current context`:`the context ${o}`;e.err(`Reading ${s} with kubectl:
`);let c=await y(e,a,t.context),l=n.i({sourceName:`kubectl`,text:c});if(!(t.output===`kubectl`&&n.n(l)))return x(e,l,t,`kubectl could not read the cluster.`);let u=o===null?``:`, context ${o}`;return await r.i(e,`# ${new Date().toISOString()}${u}
${c}`),0}async function y(e,t,n){let r=[];for(let i of Object.values(c)){let a=n===void 0?i:l(i,n);e.err(`  ${a.text}
`);let{stdout:o,stderr:s}=await b(t,a.program,a.args);e.err(s),r.push(o,s)}return r.filter(e=>e!==``).join(`
`)}async function b(e,t,n){try{return await e(t,n)}catch(e){let n=i.n(e),r=n.includes(`ENOENT`)?`${t} was not found. Run the commands elsewhere, and name the file with their output`:`${t} cannot be run: ${n}`;throw new i.t(r,{cause:e})}}async function x(e,t,r,a){let o=null;if(r.file&&!(o=await p(e,t,r)))return 1;let s=n.n(t)?t.isVirtual?n.o:null:a,c=s===null;return c||e.err(`${s}
`),r.output===`json`?await e.out(function(e,t){if(!t)return`${i.i(e,2)}
`;let n=Object.fromEntries(t.map(({id:e,isMet:t})=>[e,t]));return`${i.i({...e,checks:n},2)}
`}(t,o)):c&&await e.out(function(e,t){let r=t?`
${function(e){if(e.length===0)return`Checks: none
`;let t=e.map(({isMet:e,title:t,command:n})=>[``,e===null?`not known`:e?`yes`:`no`,t,e===null?n:``]);return`Checks
${i.r(t)}`}(t)}`:``;return i.a(n.s(e)+r)}(t,o)),+!c}exports.clusterCommand=_;