import{parseArgs as e}from"node:util";import{n}from"./documented-rules.js";import{t}from"./print.js";import{t as r}from"./summarise-rule.js";import{t as i}from"./usage-error.js";var a={output:{type:`string`,short:`o`,default:`text`}},o={help:`Lists all lint rules: ID, severity, chart versions, kind of fix, title.

Usage: vcluster-wizard rules [options]

  -o, --output FORMAT  text or json (text)

lint --fix applies safe fixes, which lose nothing. "confirm" fixes change the architecture or remove something.

Exit codes: 0 success, 2 usage error.
`,run:async(t,o)=>{let{output:l}=e({args:[...t],options:a,strict:!0}).values;if(l!==`text`&&l!==`json`)throw new i(`unknown output format "${l}"`);let u=await Promise.all(n.map(r));return await o.out(l===`json`?`${JSON.stringify(u.map(s),null,2)}
`:c(u)),0}},s=({id:e,severities:n,versions:t,title:r,fixes:i})=>({id:e,severity:n,versions:t,title:r,fix:i}),c=e=>t(e.map(({id:e,severities:n,versions:t,title:r,fixes:i})=>[e,n.join(`/`),t,i.join(`/`)||`-`,r]));export{o as rulesCommand};