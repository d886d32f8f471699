"use strict";const e=require("./core-yaml.cjs"),t=require("./cli-messages.cjs");var n=12,r=5,i={"back-up":`Back up`,restore:`Restore`,failures:`When something fails`};function a(e){let{diagnosis:n}=e;return n.kind===`healthy`?t.a(function(e,t){return`Healthy, because:
${_(e.proofSentences)}${g(`These lines are harmless:`,h(e.harmlessSymptoms,t))}`}(n,e)):n.kind===`cause`?t.a(function(e,n){var r;let{recognizedMessage:i,also:a}=e,{means:o,answers:s}=i,[_]=s;return[`${t.o(o)}
${m(i,n)}`,_.title===o?``:c(_),..._.notes.map(e=>`${t.o(e)}
`),p(e.state),function(e,n){let{condition:r}=e,i=function(e,t){let{setting:n,rule:r,isAssumed:i,condition:a}=e;return n?g(i&&!a?`Setting of a virtual cluster:`:`Setting:`,l({setting:n,ruleId:r},t)):``}(e,n),a=u(e.check);if(!r)return i+a;let o=`
${t.o(r.text)}
`;return r.includesCheck?o+i+a:a+o+i}(_,n),d(_),(r=_.steps,g(r.some(({changes:e})=>e)?`Steps, only if that confirms the cause:`:`Steps:`,r.map(f).join(``))),g(`Also seen:`,h(a,n))].join(``)}(n,e)):t.a(function(e,t){let{isResolved:n,reason:r,setting:i}=e,{next:a,choices:c,also:u}=e,f=e.recognizedMessage?.answers[0];return[n?``:`The cause is not known yet.
`,o(e,t),_(f?.notes??[]),s(e,t),r===null?``:`${r}
`,i?g(`Setting:`,l({setting:i,ruleId:null},t)):``,p(e.state),g(`Run this, and diagnose its output together with this text:`,v(a)),g(`Or is it one of these?`,_(c.map(({title:e})=>e))),f?d(f):``,g(`Also seen:`,h(u,t))].join(``)}(n,e))}function o({recognizedMessage:e},n){if(!e)return``;let r=t.o(e.means);return`${m(e,n)}  This only shows: ${r}
`}function s({message:e},n){if(!e)return``;let r=e.from,i=r===null?``:`  From: ${r}
`;return`
  ${n.inputFileName}:${e.line}: ${t.o(e.text)}
${i}`}function c({title:e,isShown:n}){return`
${n?`Cause`:`Probably`}: ${t.o(e)}
`}function l({setting:n,ruleId:r},i){let{path:a,value:o,versions:s}=n,c=i.lookUpSetting(n,r),l=[c.fileAndLine,s].filter(e=>e!==null),u=o===null?``:`: ${t.o(o)}`,d=l.length>0?` (${l.join(`; `)})`:``,f=[e.mt(a)+u+d];for(let e of c.findingTitles)f.push(`Found by "lint": ${e}`);return c.fixTitle!==null&&f.push(`Fix of "lint": ${c.fixTitle}`),_(f)}function u({command:e,expected:n}){let r=n===null?``:v(`Expected: ${t.o(n)}`);return g(`To confirm, run:`,v(e)+r)}function d({never:e}){return g(`Warning:`,_(e))}function f(e,n){let{text:a,commands:o,runbook:s,changes:c}=e,l=s!==void 0&&o.length===0?` (section "${i[s]}" of the runbook)`:``,u=c?`[changes the cluster] `:``,d=o.map(e=>v(e,r)).join(``);return`  ${n+1}. ${u}${t.o(a)}${l}
${d}`}function p(e){return g(`State:`,_(e.slice(0,n)))}function m({excerpt:e},n){return e.text===``?``:`
  ${n.inputFileName}:${e.line}: ${t.o(e.text)}
`}function h(e,t){return _(e.map(({means:e,excerpt:n})=>`${t.inputFileName}:${n.line}: ${e}`))}function g(e,t){return t===``?``:`
${e}
${t}`}function _(e){return e.map(e=>v(t.o(e))).join(``)}function v(e,t=2){return e.split(`
`).map(e=>`${` `.repeat(t)}${e}
`).join(``)}Object.defineProperty(exports,"t",{enumerable:!0,get:function(){return a}});