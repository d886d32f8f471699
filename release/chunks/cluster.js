import{parseArgs as e}from"node:util";import{i as t}from"./kubernetes-types.js";import{xt as n}from"./rules.js";import{A,D as i,F,I,L,M,R,j,n as d,p,s,t as m,u,z}from"./given.js";import{t as _}from"./usage-error.js";import{a,r}from"./judge.js";import{n as b,r as x,t as S}from"./print.js";var C=e=>/^[\w,-]+$/.test(e)?e:`"${e}"`,w=(...e)=>({program:`kubectl`,args:e,text:[`kubectl`,...e.map(C)].join(` `)}),T=e=>`custom-columns=${Object.entries(e).map(([e,t])=>`${e}:${t}`).join(`,`)}`,E={host:w(`get`,L,`-A`,`-o`,T(I)),running:w(`get`,z,`-A`,`-l`,`app in (vcluster,vcluster-etcd)`,`-o`,T(R))},D=({program:e,args:t,text:A},i)=>({program:e,args:[...t,`--context=${i}`],text:`${A} --context=${n(i)}`});async function O(e,n,A){let i=await s(e,A,t.release);if(!p(e,i.sources,i.given))return null;let{answers:F,config:I}=r(i.given,a(A,i,n),i.version);if(!I)throw new _(`these values cannot be read`);return F}var k=e=>e===null?`not known`:e?`yes`:`no`,y=`Shows facts about the host cluster: nodes, classes, drivers, namespaces, quotas and running virtual clusters.

Usage: vcluster-wizard cluster                       print the two commands that read them
       vcluster-wizard cluster FILE ...              read their output, - for standard input
       vcluster-wizard cluster --run                 run the two commands, and read their output
       vcluster-wizard cluster FILE ... -f VALUES    also check what these values need from the host cluster

FILE contains the output of these commands. The usual tables of "kubectl get", its JSON and YAML, and "helm list" are read as
well, but prove less. Several outputs can be in one file. Of several files, later ones replace the kinds that they list.

      --run              run exactly the two commands with your kubectl. They only read, and no Secrets
      --context NAME     with --run: the context of kubectl to use (the current one)
  -o, --output FORMAT    text, json or kubectl (text). "kubectl" prints what kubectl printed, to save it for --cluster

${m(t.release.name,t.release.namespace)}

In the JSON output, a list is null if it was not read, and empty if nothing exists. With -f, "checks" contains true, false or
null (not known) for each requirement: {"storageclass/gp3": true}.

Exit codes: 0 success, 1 the text has no facts, or they are about a virtual cluster, 2 usage error.
`,h={...d,run:{type:`boolean`,default:!1},context:{type:`string`},output:{type:`string`,short:`o`,default:`text`}},c=[`text`,`json`],N=[...c,`kubectl`],P={help:y,run:async(t,n)=>{let{values:i,positionals:F}=e({args:[...t],options:h,strict:!0,allowPositionals:!0});if(u(`--output`,i.output,i.run?N:c),i.run&&F.length>0)throw new _(`--run reads the cluster, so it takes no file`);if(i.context!==void 0&&!i.run)throw new _(`--context needs --run`);if(i.run)return l(n,i);if(F.length>0)return f(n,await A(n,F),i);if(i.file)throw new _(`-f needs a file with the output of kubectl`);return await n.out(`${v}
`),0}},v=`# The host cluster
${E.host.text}

# Running virtual clusters
${E.running.text}
`,o=`This is not the output of kubectl, or a part of it was cut off. "vcluster-wizard cluster" prints the commands to run.`;async function f(e,t,n,A=o){let I=i(t)&&!t.isVirtual,L=n.file?await O(e,t,n):[];if(!L)return 1;i(t)?t.isVirtual&&e.err(`${M}
`):e.err(`${A}
`);let R=Object.fromEntries(L.map(({id:e,isMet:t})=>[e,t]));return n.output===`json`?await e.out(`${b(n.file?{...t,checks:R}:t,2)}
`):I&&await e.out(x(F(t)+(n.file?`
${function(e){if(e.length===0)return`Checks: none
`;let t=e.map(({isMet:e,title:t,command:n})=>[``,k(e),t,e===null?n:``]);return`Checks
${S(t)}`}(L)}`:``))),+!I}async function l(e,t){let{context:n,output:A}=t,F=e.runProgram;if(!F)throw new _(`--run needs a terminal`);let I=n??await e.currentContext?.()??null;e.err(`Reading ${I===null?`the current context`:`the context ${I}`} with kubectl:
`);let L=[];for(let t of Object.values(E)){let{program:A,args:i,text:I}=n===void 0?t:D(t,n);e.err(`  ${I}
`);let{stdout:M,stderr:R}=await g(F,A,i);e.err(R),L.push(M,R)}let M=L.filter(e=>e!==``).join(`
`),R=j(`kubectl`,M);return A!==`kubectl`||!i(R)?f(e,R,t,`kubectl could not read the cluster.`):(await e.out(`# ${new Date().toISOString()}${I===null?``:`, context ${I}`}
${M}`),0)}async function g(e,t,n){try{return await e(t,n)}catch(e){let n=e instanceof Error?e.message:String(e);throw new _(/ENOENT/.test(n)?`${t} was not found. Run the commands elsewhere, and name the file with their output`:`${t} cannot be run: ${n}`,{cause:e})}}export{P as cluster};