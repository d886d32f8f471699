"use strict";const e=require("./core-yaml.cjs"),t=require("./cli-messages.cjs");function n(e){let{diagnosis:n}=e;return n.kind===`healthy`?t.a(function(e,t){let n=b(e.proofSentences),r=v(e.harmlessSymptoms,t),{notChecked:a}=e;return`Healthy, because:
${n}${a?`
${a.text}
${i(a.command)}`:``}${y(`These lines are harmless:`,r)}`}(n,e)):n.kind===`cause`?t.a(function(e,n){var r;let i=e.recognizedMessage,a=i.means,[d]=i.answers,p=d.title===a;return[`${t.o(a)}
${_(i,n)}`,p?``:s(d),...d.notes.map(e=>`${t.o(e)}
`),g(e.state),function(e,n){let r=function(e,t){let{setting:n,rule:r,isAssumed:i,condition:a}=e;return n?y(i&&!a?`Setting of a virtual cluster:`:`Setting:`,l({setting:n,ruleId:r},t)):``}(e,n),i=c(e.check);if(!e.condition)return r+i;let a=`
${t.o(e.condition.text)}
`;return e.condition.includesCheck?a+r+i:i+a+r}(d,n),u(d),(r=d.steps,y(r.some(e=>e.changes)?`Steps, only if that confirms the cause:`:`Steps:`,r.map(f).join(``))),o(e,n)].join(``)}(n,e)):n.isTrialPassed?t.a(`The trial has passed.
${n.reason}
`):t.a(function(e,n){let{setting:s,reason:c}=e,d=e.recognizedMessage,f=d?.answers.at(0);return[e.isResolved?``:`The cause is not known yet.
`,d?`${_(d,n)}  This only shows: ${t.o(d.means)}
`:``,f?b(f.notes):``,r(e,n),c===null?``:`${c}
`,s?y(`Setting:`,l({setting:s,ruleId:null},n)):``,g(e.state),i(e.next),a(e),f?u(f):``,o(e,n)].join(``)}(n,e))}function r({message:e},n){if(!e)return``;let r=e.from===null?``:`  From: ${e.from}
`;return`
  ${n.inputFileName}:${e.line}: ${t.o(e.text)}
${r}`}function i(e){return y(`Run this, and diagnose its output together with this text:`,x(e))}function a({choices:e}){return y(`Or is it one of these?`,b(e.map(({title:e})=>e)))}function o(e,t){return y(`Also seen:`,v(e.also,t))}function s({title:e,isShown:n}){return`
${n?`Cause`:`Probably`}: ${t.o(e)}
`}function c({command:e,expected:n}){let r=n===null?``:x(`Expected: ${t.o(n)}`);return y(`To confirm, run:`,x(e)+r)}function l({setting:n,ruleId:r},i){let{path:a,value:o}=n,s=i.lookUpSetting(n,r),c=[s.fileAndLine,n.versions].filter(e=>e!==null),l=o===null?``:`: ${t.o(o)}`,u=c.length>0?` (${c.join(`; `)})`:``,d=[e.kt(a)+l+u];for(let e of new Set(s.findingTitles))d.push(`Found by "lint": ${e}`);return s.fixTitle!==null&&d.push(`Fix of "lint": ${s.fixTitle}`),b(d)}function u(e){return y(`Warning:`,b(e.never))}var d=5;function f(e,n){let r=e.changes?`[changes the cluster] `:``,i=e.commands.map(e=>x(e,d)).join(``);return`  ${n+1}. ${r}${t.o(e.text)}${m(e)}
${i}`}var p={"back-up":`Back up`,restore:`Restore`,"lost-namespace":`The namespace is gone`,failures:`When something fails`,disks:`Check the disks`};function m({runbook:e,commands:t}){if(e===void 0||t.length>0)return``;let n=e===`lost-namespace`?`; see docs/backups.md`:``;return` (section "${p[e]}" of the runbook${n})`}var h=12;function g(e){return y(`State:`,b(e.slice(0,h)))}function _({excerpt:e},n){return e.text===``?``:`
  ${n.inputFileName}:${e.line}: ${t.o(e.text)}
`}function v(e,t){return b(e.map(({means:e,excerpt:n})=>`${t.inputFileName}:${n.line}: ${e}`))}function y(e,t){return t===``?``:`
${e}
${t}`}function b(e){return e.map(e=>x(t.o(e))).join(``)}function x(e,t=2){return e.split(`
`).map(e=>`${` `.repeat(t)}${e}
`).join(``)}Object.defineProperty(exports,"t",{enumerable:!0,get:function(){return n}});