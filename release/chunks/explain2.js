import{parseArgs as e}from"node:util";import{t}from"./renamed.js";import{i}from"./kubernetes-types.js";import{j as r}from"./validate.js";import{n}from"./documented-rules.js";import{t as a}from"./summarise-rule.js";import{t as o}from"./usage-error.js";async function s(e){let{severities:t,versions:i,fixes:r,examples:n}=await a(e),o=e.docs.map(e=>`  ${e}
`).join(``);return`${e.title} (${e.id})

${e.why}

Severity: ${t.join(` or `)}
Versions: ${i}
Fix:      ${r.join(` or `)||`manual`}
Sources:
${o}${n}`}var c=5,l=n.map(e=>e.id),u=`Explains a rule or a setting, or finds the settings that answer a question.

Usage: vcluster-wizard explain RULE | PATH | WORDS... [options]

  --chart VERSION  chart version of the settings (${i.chart})

Examples:
  vcluster-wizard explain etcd-replicas-even
  vcluster-wizard explain sync.toHost.ingresses
  vcluster-wizard explain why does kubectl top not work

A single word with hyphens is the ID of a rule. The command "rules" lists the IDs.

Exit codes: 0 success, 2 usage error, unknown rule or setting, or no result.
`,d={chart:{type:`string`,default:i.chart}},f=e=>n.find(i=>i.id===t(e)),p={help:u,run:async(t,i)=>{let{positionals:n,values:a}=e({args:[...t],options:d,allowPositionals:!0,strict:!0});if(n.length===0)throw new o(`no rule, setting or words given`);if(n.length>1&&n.some(f))throw new o(`one rule at a time`);let u=n.join(` `),p=f(u);if(p)await i.out(await s(p));else if(/^(?:\w+-[\w-]*)?$/.test(u)||!/[\s.]/.test(u)&&r(u,l)!==null)throw new o(`unknown rule ${JSON.stringify(u)}${function(e){let t=r(e,l);if(t!==null)return`; did you mean "${t}"?`;let i=e.toLowerCase(),n=[...l.filter(e=>e.startsWith(i)),...l.filter(e=>e.includes(i,1))].slice(0,e===``?0:c);return n.length>0?`; similar: ${n.join(`, `)}`:``}(u)}`);else{let{explainSettings:e}=await import(`./explain-settings.js`);await i.out(await e(u.trim(),a.chart))}return 0}};export{p as t};