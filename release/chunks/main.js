import{t}from"./package.js";import{r}from"./print.js";import{t as n}from"./usage-error.js";var e=[{name:`render`,summary:`print the Kubernetes objects that Helm would create`,load:async()=>(await import(`./render3.js`)).renderCommand},{name:`values`,summary:`print only the values that differ from the chart defaults`,load:async()=>(await import(`./render3.js`)).values},{name:`lint`,summary:`find problems in a values file, and fix them`,load:async()=>(await import(`./lint2.js`)).lintCommand},{name:`plan`,summary:`show what a change does to a running virtual cluster, and the steps to apply it`,load:async()=>(await import(`./plan2.js`)).planCommand},{name:`whatif`,summary:`show what still works after a failure`,load:async()=>(await import(`./whatif2.js`)).whatifCommand},{name:`diagnose`,summary:`find the cause of an error, and how to repair it`,load:async()=>(await import(`./diagnose2.js`)).diagnoseCommand},{name:`cluster`,summary:`show facts about the host cluster, from the output of kubectl`,load:async()=>(await import(`./cluster.js`)).cluster},{name:`convert`,summary:`convert a HelmRelease, manifests, old values and more to a values file`,load:async()=>(await import(`./convert.js`)).convertCommand},{name:`rules`,summary:`list all lint rules`,load:async()=>(await import(`./rules2.js`)).rulesCommand},{name:`explain`,summary:`explain a rule or a setting, or find settings by words`,load:async()=>(await import(`./explain.js`)).explain},{name:`link`,summary:`print a share link, or decode one`,load:async()=>(await import(`./link.js`)).link},{name:`lsp`,summary:`findings while you type, for editors`,load:async()=>(await import(`./lsp.js`)).lsp},{name:`mcp`,summary:`the same checks for assistants`,load:async()=>(await import(`./mcp.js`)).mcp}],i=[...e,{name:`completion`,summary:`print a completion script for bash, zsh or fish`,load:async()=>(await import(`./completion.js`)).completionOf(await Promise.all(e.map(async({load:t,...r})=>({...r,...await t()}))))}],a=`Renders and checks the Helm values of vCluster, without Helm and without a cluster.

Usage: vcluster-wizard COMMAND [options]

Commands:
${i.map(({name:t,summary:r})=>`  ${t.padEnd(10)} ${r}`).join(`
`)}

  -h, --help     show help, also after a command
  -V, --version  show the version

Exit codes: 0 success, 1 the input is rejected or has errors, 2 usage error. The help of each command has the details.
Findings have colours in a terminal, unless NO_COLOR is set.
vCluster's documentation calls a virtual cluster "tenant cluster", and a host cluster "control plane cluster".
`;async function o(n,e){let o={...e,err:t=>e.err(r(t))},[u,...d]=n;if(u===`-h`||u===`--help`||u===`help`)return s(o,a);if(u===`-V`||u===`--version`)return s(o,`${t}
`);let f=i.find(t=>t.name===u);if(!f)return c(o,u===void 0?`no command given`:`unknown command "${u}"`,``);let p=await f.load();if(d.includes(`-h`)||d.includes(`--help`))return s(o,p.help);try{return await p.run(d,o)}catch(t){if(!l(t))throw t;return c(o,t.message,` ${f.name}`)}}async function s(t,r){return await t.out(r),0}function c(t,r,n){return t.err(`vcluster-wizard${n}: ${r}
Try: vcluster-wizard${n} --help
`),2}function l(t){return t instanceof n||t instanceof Error&&`code`in t&&typeof t.code==`string`&&t.code.startsWith(`ERR_PARSE_ARGS`)}export{o as t};