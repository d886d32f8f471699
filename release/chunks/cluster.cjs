"use strict";Object.defineProperty(exports,Symbol.toStringTag,{value:`Module`});const e=require("./core-import.cjs"),t=require("./host-files.cjs"),n=require("./cli-common.cjs"),r=require("./cli-messages.cjs"),i=require("./config-without-values.cjs"),a=require("./load-release.cjs"),o=require("./print-remarks.cjs");async function s(t,n,s){let c=await a.a(t,s,e.fi.release),{inputFiles:l,importResult:u,chart:d}=c;if(!o.n(t,l,u))return null;let f=i.a(u,i.t(s,c,n),d);if(!f.config)throw new r.t(`these values cannot be read`);return f.hostCheckResults}var c={run:{type:`flag`,help:`run exactly the two commands with your kubectl. They only read, and no Secrets`},context:{type:`string`,argument:`NAME`,help:`with --run: the context of kubectl to use`,defaultDescription:`the current one`},output:n.m([`text`,`json`,`kubectl`]),...n.f(e.fi.release)},l=`# The host cluster
${t.d.describeHost.text}

# Running virtual clusters
${t.d.listVirtualClusters.text}
`,u=`This is not the output of kubectl, or a part of it was cut off. "vcluster-wizard cluster" prints the commands to run.`,d=n.n({usage:`Shows facts about the host cluster: nodes, classes, drivers, namespaces, quotas and running virtual clusters.

Usage: vcluster-wizard cluster                       print the two commands that read them
       vcluster-wizard cluster FILE ...              read their output, - for standard input
       vcluster-wizard cluster --run                 run the two commands, and read their output
       vcluster-wizard cluster FILE ... -f VALUES    also check what these values need from the host cluster

FILE contains the output of these commands. The usual tables of "kubectl get", its JSON and YAML, and "helm list" are read as
well, but prove less. Several outputs can be in one file. Of several files, later ones update the kinds that they list.
Output below a command with a name or a selector only adds and updates.`,options:c,details:`With --run, the format "kubectl" prints what kubectl printed, to save it for the option "cluster" of other commands.

In the JSON output, a list is null if it was not read, and empty if nothing exists. "readNamespaces" names the namespaces of a
list that was not read in all, and "partial" the lists with objects that were only looked up, or have no namespace. With -f,
"checks" contains true, false or null (not known) for each requirement: {"storageclass/gp3": true}.

Exit codes: 0 success, 1 the text has no facts, or they are about a virtual cluster, 2 usage error.`,allowPositionals:!0,run:async(e,i,a)=>{if(function(e,t){let{run:i,file:a}=e,o=t.length>0;if(i){if(o)throw new r.t(`--run reads the cluster, so it takes no file`)}else{if(n.ai(`--output`,e.output,[`text`,`json`]),e.context!==void 0)throw new r.t(`--context needs --run`);if(a&&!o)throw new r.t(`-f needs a file with the output of kubectl`)}}(e,a),e.run)return f(i,e);if(a.length===0)return await i.out(`${l}
`),0;let{cause:o,...s}=await t.i(i,a);return o!==null&&i.err(`${o}
`),h(i,s,e,u)}});async function f(e,i){let{runProgram:a}=e;if(!a)throw new r.t(`--run needs a terminal`);let o=i.context??await e.currentContext?.()??null,s=o===null?`the current context`:`the context ${o}`;e.err(`Reading ${s} with kubectl:
`);let c=await p(e,a,i.context),l=t.r({sourceName:`kubectl`,text:c});if(!(i.output===`kubectl`&&l.isRecognised))return h(e,l,i,`kubectl could not read the cluster.`);e.err(t.s(l.facts,g(i)));let u=o===null?``:`, context ${o}`;return await n.B(e,`# ${new Date().toISOString()}${u}
${c}`),0}async function p(e,n,r){let i=[];for(let a of Object.values(t.d)){let o=r===void 0?a:t.u(a,r);e.err(`  ${o.text}
`);let{stdout:s,stderr:c}=await m(n,o.program,o.args);e.err(c),i.push(s,c)}return i.filter(e=>e!==``).join(`
`)}async function m(e,t,n){try{return await e(t,n)}catch(e){let n=r.n(e),i=n.includes(`ENOENT`)?`${t} was not found. Run the commands elsewhere, and name the file with their output`:`${t} cannot be run: ${n}`;throw new r.t(i,{cause:e})}}async function h(e,n,i,a){let{facts:o}=n,c=null;if(i.file&&!(c=await s(e,o,i)))return 1;let l=_(n,a),u=l===null;u||e.err(`${l}
`);let d=g(i);return(u?i.output===`json`:o.forbidden??o.unused)&&e.err(t.s(o,d)),i.output===`json`?await e.out(function(e,n){let i=t.c(e);if(!n)return`${r.i(i,2)}
`;let a=Object.fromEntries(n.map(({id:e,isMet:t})=>[e,t]));return`${r.i({...i,checks:a},2)}
`}(o,c)):u&&await e.out(function(e,n,i){let a=i?`
${function(e){if(e.length===0)return`Checks: none
`;let t=e.map(({isMet:e,title:t,command:n})=>[``,e===null?`not known`:e?`yes`:`no`,t,e===null?n:``]);return`Checks
${r.r(t)}`}(i)}`:``;return r.a(t.o(e,n)+a)}(o,d,c)),+!u}var g=({namespace:e})=>({namespace:e,needsVirtualClusters:!0});function _({facts:e,isRecognised:n},r){return n?e.isVirtual?t.a:null:r}exports.clusterCommand=d;