"use strict";const e=require("./renamed.cjs"),t=require("./core-render.cjs"),n=require("./core-import.cjs"),r=require("./documented-rules.cjs"),i=require("./summarise-rule.cjs"),a=require("./cli-messages.cjs");var o=5,s=r.n.map(e=>e.id),c=/^\w+-[\w-]*$/,l=/[\s.]/;async function u(e,r=t._t.chart){if(e.length===0)throw new a.t(`no rule, setting or words given`);if(e.length>1&&e.some(e=>d(e)!==void 0))throw new a.t(`one rule at a time`);let i=e.join(` `),u=d(i);if(u)return f(u);if(i===``||c.test(i)||!l.test(i)&&n.sr(i,s)!==null)throw new a.t(`unknown rule ${JSON.stringify(i)}${function(e){let t=n.sr(e,s);if(t!==null)return`; did you mean "${t}"?`;if(e===``)return``;let r=e.toLowerCase(),i=s.filter(e=>e.startsWith(r)),a=s.filter(e=>e.lastIndexOf(r)>0),c=[...i,...a].slice(0,o);return c.length>0?`; similar: ${c.join(`, `)}`:``}(i)}`);let{findRuleIdForSearchQuery:p}=await Promise.resolve().then(()=>require("./match-goals.cjs")).then(e=>e.n),m=d(p(i)??``);if(m)return f(m);let{explainSettings:h}=await Promise.resolve().then(()=>require("./explain-settings.cjs"));return h(i.trim(),r)}function d(t){return r.n.find(n=>n.id===e.n(t))}async function f(e){let{severities:t,versions:n,fixKinds:a,examplesText:o}=await i.t(e),s=e.docs.map(e=>`  ${e}
`).join(``);return`${e.title} (${e.id})

${e.why}

Severity: ${t.join(` or `)}
Versions: ${n}
Fix:      ${a.join(` or `)||`manual`}
Docs:     ${r.i(e.id)}
Sources:
${s}${o}`}Object.defineProperty(exports,"t",{enumerable:!0,get:function(){return u}});