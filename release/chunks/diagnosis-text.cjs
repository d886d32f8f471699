"use strict";const e=require("./core-yaml.cjs"),t=require("./cli-messages.cjs");var n=(e,t=2)=>e.split(`
`).map(e=>`${` `.repeat(t)}${e}
`).join(``),r=e=>e.map(e=>n(t.o(e))).join(``),i=(e,t)=>t===``?``:`
${e}
${t}`,a=({excerpt:e},{name:n})=>e.text===``?``:`
  ${n}:${e.line}: ${t.o(e.text)}
`,o=(e,{name:t})=>r(e.map(({means:e,excerpt:n})=>`${t}:${n.line}: ${e}`));function s(e){let{diagnosis:s}=e;return s.kind===`cause`?t.a(l(s,e)):t.a(s.kind===`healthy`?c(s,e):function(e,s){let{finding:c,message:l,setting:u,reason:d,next:p,choices:m,state:h,also:g}=e,_=c?.answers[0],v=l&&l.from!==null?`  From: ${l.from}
`:``;return[e.isResolved?``:`The cause is not known yet.
`,c?`${a(c,s)}  This only shows: ${t.o(c.means)}
`:``,r(_?.notes??[]),l?`
  ${s.name}:${l.line}: ${t.o(l.text)}
${v}`:``,d===null?``:`${d}
`,u?f(`Setting:`,u,null,s):``,i(`State:`,r(h.slice(0,12))),i(`Run this, and diagnose its output together with this text:`,n(p)),i(`Or is it one of these?`,r(m.map(({title:e})=>e))),i(`Warning:`,r(_?.never??[])),i(`Also seen:`,o(g,s))].join(``)}(s,e))}var c=({because:e,harmless:t},n)=>`Healthy, because:
${r(e)}${i(`These lines are harmless:`,o(t,n))}`;function l({finding:e,state:s,also:c},l){let[d]=e.answers,p=d.isShown?`Cause`:`Probably`;return[`${t.o(e.means)}
${a(e,l)}`,d.title===e.means?``:`
${p}: ${t.o(d.title)}
`,...d.notes.map(e=>`${t.o(e)}
`),i(`State:`,r(s.slice(0,12))),function(e,a){let{isAssumed:o,condition:s,setting:c,rule:l,check:d,never:p,steps:m}=e,h=s?`
${t.o(s.text)}
`:``,g=c?f(o&&!s?`Setting of a virtual cluster:`:`Setting:`,c,l,a):``,_=d.expected===null?``:n(`Expected: ${t.o(d.expected)}`),v=i(`To confirm, run:`,`${n(d.command)}${_}`);return[...s&&!s.includesCheck?[v,h,g]:[h,g,v],i(`Warning:`,r(p)),i(m.some(({changes:e})=>e)?`Steps, only if that confirms the cause:`:`Steps:`,m.map(u).join(``))].join(``)}(d,l),i(`Also seen:`,o(c,l))].join(``)}function u({text:e,commands:r,runbook:i,changes:a},o){let s=i===void 0||r.length>0?``:` (section "${d[i]}" of the runbook)`;return`  ${o+1}. ${a?`[changes the cluster] `:``}${t.o(e)}${s}
${r.map(e=>n(e,5)).join(``)}`}var d={"back-up":`Back up`,restore:`Restore`,failures:`When something fails`};function f(n,a,o,s){let{path:c,value:l,versions:u}=a,{place:d,findings:f,fix:p}=s.factsOf(a,o),m=[d,u].filter(e=>e!==null);return i(n,r([`${e.ct(c)}${l===null?``:`: ${t.o(l)}`}${m.length>0?` (${m.join(`; `)})`:``}`,...f.map(e=>`Found by "lint": ${e}`),...p===null?[]:[`Fix of "lint": ${p}`]]))}Object.defineProperty(exports,"t",{enumerable:!0,get:function(){return s}});