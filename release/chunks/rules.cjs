"use strict";Object.defineProperty(exports,Symbol.toStringTag,{value:`Module`});const e=require("./documented-rules.cjs"),t=require("./cli-messages.cjs"),n=require("./summarise-rule.cjs"),r=require("./cli-common.cjs");var i=r.n({usage:`Lists all lint rules: ID, severity, chart versions, kind of fix, title.

Usage: vcluster-wizard rules [options]`,options:{output:r.m([`text`,`json`])},details:`lint --fix applies safe fixes, which lose nothing. "confirm" fixes change the architecture or remove something.

Exit codes: 0 success, 2 usage error.`,run:async({output:r},i)=>{let a=await Promise.all(e.n.map(n.t));return await i.out(r===`json`?function(e){let t=e.map(e=>({id:e.id,severity:e.severities,versions:e.versions,title:e.title,fix:e.fixKinds}));return`${JSON.stringify(t,null,2)}
`}(a):function(e){let n=e.map(e=>[e.id,e.severities.join(`/`),e.versions,e.fixKinds.join(`/`)||`-`,e.title]);return t.r(n)}(a)),0}});exports.rulesCommand=i;