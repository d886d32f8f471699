import{parseArgs as e}from"node:util";import{t}from"./move-settings.js";import{r}from"./holders.js";import{b,u,v}from"./validate.js";import{s}from"./coalesce.js";import{u as o}from"./patch-text.js";import{c}from"./command.js";import{t as l}from"./usage-error.js";import{a,w as d}from"./given.js";import{i}from"./print.js";var p=[`k3s`,`k8s`,`k0s`,`eks`],m=`Prints the values from a file as a values file in the current format (chart 0.20 and later).

Usage: vcluster-wizard convert FILE [options]

      --chart VERSION  target chart version (from the file, else ${v[0]} or the latest possible one)
      --distro WORD    ${p.join(`, `)}: distribution of values before 0.20, if their keys do not show it
      --name NAME      virtual cluster to use, if the file contains several

FILE (- for standard input) is a values file, also for a chart before 0.20 or one that has vCluster as a dependency; a
Flux HelmRelease, an Argo CD Application or ApplicationSet, a HelmChart of K3s, an Addon of Harvester, a VCluster of
Cluster API or of the platform, Terraform with a helm_release, a file of Helmfile, Kustomize, Ansible, Skaffold, Fleet or
Crossplane; a script with helm or vcluster commands; the output of helm get values, helm get all, helm get manifest or
kubectl get -o yaml; a Secret vc-config-* or its config.yaml in base64, or a Secret with a Helm release.

A values file keeps its comments. Notes on the file, and on values that are missing or could not be converted, go to
standard error.

Exit codes: 0 success, 1 the file cannot be read or contains no values, 2 usage error.
`,h={chart:{type:`string`},distro:{type:`string`},name:{type:`string`}},g={help:m,run:async(b,u)=>{let v=e({args:[...b],options:h,allowPositionals:!0,strict:!0}),[s,...o]=v.positionals;if(s===void 0)throw new l(`no file given`);if(o.length>0)throw new l(`one file at a time`);let m=v.values.chart,g=m===void 0?void 0:a((await d(m)).version),y=function(e){if(e===void 0)return;let t=p.find(t=>t===e);if(!t)throw new l(`unknown distribution ${JSON.stringify(e)}; available: ${p.join(`, `)}`);return t}(v.values.distro),n=await c(u,s),x=await r(n.text,{encoding:n.encoding,chart:g,distro:y,release:v.values.name}),S=x.ok?await t(x):x;if(!S.ok){let e=S.message.replace(/^Line \d+, column \d+: /,``),t=S.reason===`ambiguous`?`--distro`:`--name`,r=`options`in S?` Choose one with ${t} ${S.options.slice(0,9).join(`|`)}.`:``;return u.err(`${n.name}:${S.line}:${S.column}: ${i(e)}${r}
`),1}return u.err(f(n.name,S)),await u.out(await _(S)),0}};async function _({text:e,values:t,target:r}){if(e!==null)return e===``||e.endsWith(`
`)?e:`${e}
`;let u=await b(r);return u?o(u,t):``}function f(e,{title:t,chart:r,target:b,fits:u,release:v,notes:o}){return[t,...r?[`chart ${r.minor}: ${r.why}`]:[],...v.name===void 0?[]:[`release ${v.name}`],...v.namespace===void 0?[]:[`namespace ${v.namespace}`],`for chart ${b}; ${n(u)}`,...o.map(({kind:e,path:t,message:r})=>`${e}: ${t.length>0?`${s(t)}: `:``}${r}`)].map(t=>`${e}: ${i(t)}
`).join(``)}var y=e=>e.toSorted(u),n=e=>e.length===0?`no chart version has all of these settings`:`charts ${y(e).at(0)} to ${y(e).at(-1)} have all of these settings`;export{g as convertCommand};