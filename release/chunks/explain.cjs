"use strict";const e=require("./renamed.cjs"),t=require("./core-render.cjs"),n=require("./core-import.cjs"),r=require("./documented-rules.cjs"),i=require("./summarise-rule.cjs"),a=require("./cli-messages.cjs");async function o(e){let{severities:t,versions:n,fixes:a,examples:o}=await i.t(e),s=e.docs.map(e=>`  ${e}
`).join(``);return`${e.title} (${e.id})

${e.why}

Severity: ${t.join(` or `)}
Versions: ${n}
Fix:      ${a.join(` or `)||`manual`}
Docs:     ${r.a(e.id)}
Sources:
${s}${o}`}var s=5,c=r.n.map(e=>e.id),l=e=>/^(?:\w+-[\w-]*)?$/.test(e)||!/[\s.]/.test(e)&&n.Kn(e,c)!==null,u=t=>r.n.find(n=>n.id===e.t(t));async function d(e,r=t.J.chart){if(e.length===0)throw new a.t(`no rule, setting or words given`);if(e.length>1&&e.some(u))throw new a.t(`one rule at a time`);let i=e.join(` `),d=u(i);if(d)return o(d);if(l(i))throw new a.t(`unknown rule ${JSON.stringify(i)}${function(e){let t=n.Kn(e,c);if(t!==null)return`; did you mean "${t}"?`;let r=e.toLowerCase(),i=[...c.filter(e=>e.startsWith(r)),...c.filter(e=>e.includes(r,1))].slice(0,e===``?0:s);return i.length>0?`; similar: ${i.join(`, `)}`:``}(i)}`);let{ruleAnswering:f}=await Promise.resolve().then(()=>require("./match-needs.cjs")).then(e=>e.n),p=u(f(i)??``);if(p)return o(p);let{explainSettings:m}=await Promise.resolve().then(()=>require("./explain-settings.cjs"));return m(i.trim(),r)}Object.defineProperty(exports,"t",{enumerable:!0,get:function(){return d}});