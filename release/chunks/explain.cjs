"use strict";const e=require("./renamed.cjs"),t=require("./core-import.cjs"),n=require("./documented-rules.cjs"),r=require("./summarise-rule.cjs"),i=require("./cli-messages.cjs");var a=5,o=n.n.map(e=>e.id),s=/^\w+-[\w-]*$/,c=/[\s.]/;async function l(e,n=t.fi.chart){if(e.length===0)throw new i.t(`no rule, setting or words given`);if(e.length>1&&e.some(e=>u(e)!==void 0))throw new i.t(`one rule at a time`);let r=e.join(` `),l=u(r);if(l)return d(l);if(r===``||s.test(r)||!c.test(r)&&t.yr(r,o)!==null)throw new i.t(`unknown rule ${JSON.stringify(r)}${function(e){let n=t.yr(e,o);if(n!==null)return`; did you mean "${n}"?`;if(e===``)return``;let r=e.toLowerCase(),i=o.filter(e=>e.startsWith(r)),s=o.filter(e=>e.lastIndexOf(r)>0),c=[...i,...s].slice(0,a);return c.length>0?`; similar: ${c.join(`, `)}`:``}(r)}`);let{findRuleIdForSearchQuery:f}=await Promise.resolve().then(()=>require("./match-goals.cjs")).then(e=>e.n),p=u(f(r)??``);if(p)return d(p);let{explainSettings:m}=await Promise.resolve().then(()=>require("./explain-settings.cjs"));return m(r.trim(),n)}function u(t){return n.n.find(n=>n.id===e.n(t))}async function d(e){let{severities:t,versions:i,fixKinds:a,examplesText:o}=await r.t(e),s=e.docs.map(e=>`  ${e}
`).join(``);return`${e.title} (${e.id})

${e.why}

Severity: ${t.join(` or `)}
Versions: ${i}
Fix:      ${a.join(` or `)||`manual`}
Docs:     ${n.i(e.id)}
Sources:
${s}${o}`}Object.defineProperty(exports,"t",{enumerable:!0,get:function(){return l}});