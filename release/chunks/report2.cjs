"use strict";const e=require("./machines.cjs"),t=require("./cli-messages.cjs");function n(e){return e.kind===`machines`?t.a(l(e.report,e.machines)):t.a(e.kind===`pods`?s(e.report):u(e.report))}var r=e=>`${e.length>1?`nodes`:`node`} ${e.join(`, `)}`,i=e=>t.r(Object.entries(e).map(([e,t])=>[`  ${e}`,t])),a=({toDo:e})=>e.map(({text:e,command:n})=>`  - ${t.o(e)}
${n?`    ${n}
`:``}`).join(``),o=e=>t.r([[`What fails`,...Object.keys(e[0]?.answers??{})],...e.map(({what:e,answers:t})=>[e,...Object.values(t)])]);function s({verdict:e,pods:n,off:s,upgrade:c,failures:l}){let u=n.map(({pod:e,node:t,zone:n})=>[`  ${e}`,t===null?`cannot be scheduled`:`node ${t}${n===null?``:`, zone ${n}`}`]),d=[`${e}.
`,`Likely placement of the pods:
${t.r(u)}`];s&&d.push(`With ${r(s.nodes)} ${`drain`in s.event?`drained`:`off`}:
${i(s.answers)}`,`What to do:
${a(s)||`  Nothing: everything recovers automatically.
`}`);let f=a(c);return f&&d.push(`When all nodes are upgraded in turn:
${f}`),[...d,o(l)].join(`
`)}var c=({isControlPlane:e,runsWorkloads:t})=>[...e?[`control plane`]:[],...t?[`workloads`]:[]].join(`, `);function l({verdict:n,off:r,failures:s},l){let u=l.deploymentMode===`docker`?`Containers of the Docker driver`:`Machines of Standalone`,d=l.isAssumed?` (assumed: set their number with --nodes)`:``,f=l.all.map(n=>[`  ${t.o(e.r(l,n))}`,c(n)]),p=[`${n}.
`,`${u}${d}:
${t.r(f)}`];return r&&p.push(`With ${t.o(r.nodes.join(`, `))} off:
${i(r.answers)}`,`What to do:
${a(r)}`),[...p,o(s),`These answers are inferred, not measured.
`].join(`
`)}function u({off:e,isDrain:n,down:i,virtualClusters:a}){let o=r(e),s=e.length===0?`Now`:n?`During the drain of ${o}`:`With ${o} off`,c=i.length===0?``:` (no longer ready: ${i.join(`, `)})`,l=a.map(({namespace:e,name:t,text:n})=>[`  ${e}/${t}`,n]);return`${s}${c}:
${t.r(l)}`}Object.defineProperty(exports,"t",{enumerable:!0,get:function(){return n}});