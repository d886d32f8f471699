"use strict";const e=require("./machines.cjs"),t=require("./cli-messages.cjs");function n(e){switch(e.kind){case`pods`:return t.a(r(e.report,e.rows));case`machines`:return t.a(s(e.report,e.machines));case`running`:return t.a(l(e.report))}}function r(e,n){let{verdict:r,note:s,pods:c,running:l,off:u,upgrade:m}=e,h=c.map(e=>[`  ${e.pod}`,a(e)]),g=[`${r}.
${s}
`,...l?[i(l)]:[],`Likely placement of the pods:
${t.r(h)}`];return u&&g.push(...function(e){let{nodes:t,event:n,answers:r,toDo:i}=e,a=`drain`in n?`drained`:`off`,o=i.length>0?p(i):`  Nothing: everything recovers automatically.
`;return[`With ${d(t)} ${a}:
${f(r)}`,`What to do:
${o}`]}(u)),m.toDo.length>0&&g.push(`When all nodes are upgraded in turn:
${p(m.toDo)}`),g.push(`What fails, and what happens then:
`,...n.map(o)),g.join(`
`)}function i({outcomes:e}){let n=e.map(({nodes:e,text:t})=>[e.length>0?`  Without ${d(e)}`:`  Now`,t]);return`As its pods run now, according to the host facts:
${t.r(n)}The rest of this report is about a new installation with these values.
`}function a({node:e,zone:t}){return e===null?`cannot be scheduled`:t===null?`node ${e}`:`node ${e}, zone ${t}`}function o({title:e,effects:n}){let r=n.map(e=>[`  ${e.title}`,e.tableCellText]);return`${t.o(e)}:
${t.r(r)}`}function s(n,r){let{verdict:i,off:a,failures:o}=n,s=[`${i}.
`,function(n){let r=n.deploymentMode===`docker`?`Containers of the Docker driver`:`Machines of Standalone`,i=n.isCountAssumed?` (assumed: set their number with --nodes)`:``,a=n.machines.map(r=>[`  ${t.o(e.t(n,r))}`,c(r)]);return`${r}${i}:
${t.r(a)}`}(r)];if(a){let{nodes:e,answers:n,toDo:r}=a;s.push(`With ${t.o(e.join(`, `))} off:
${f(n)}`,`What to do:
${p(r)}`)}return s.push(function(e){let n=Object.keys(e[0]?.answers??{}),r=e.map(({what:e,answers:t})=>[e,...Object.values(t)]);return t.r([[`What fails`,...n],...r])}(o),`These answers are inferred, not measured.
`),s.join(`
`)}function c({isControlPlane:e,runsWorkloads:t}){let n=[];return e&&n.push(`control plane`),t&&n.push(`workloads`),n.join(`, `)}function l(e){let{down:n,virtualClusters:r}=e,i=n.length===0?``:` (no longer ready: ${n.join(`, `)})`,a=r.map(({namespace:e,name:t,text:n})=>[`  ${e}/${t}`,n]);return`${u(e)}${i}:
${t.r(a)}`}function u({off:e,isDrain:t}){if(e.length===0)return`Now`;let n=d(e);return t?`During the drain of ${n}`:`With ${n} off`}function d(e){return`${e.length>1?`nodes`:`node`} ${e.join(`, `)}`}function f(e){return t.r(Object.entries(e).map(([e,t])=>[`  ${e}`,t]))}function p(e){let n=``;for(let{text:r,command:i}of e)n+=`  - ${t.o(r)}
`,i&&(n+=`    ${i}
`);return n}Object.defineProperty(exports,"t",{enumerable:!0,get:function(){return n}});