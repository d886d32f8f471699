"use strict";Object.defineProperty(exports,Symbol.toStringTag,{value:`Module`});const e=require("./presets.cjs"),t=require("./cli-common.cjs"),n=require("./init.cjs"),r=require("./cli-messages.cjs"),i=require("./options.cjs");var a=`Prints the values file that the page gives for a starting point and your answers.

Usage: vcluster-wizard init [STARTING-POINT] [options] > vcluster.yaml

Starting points (default: highly-available, and small with --platform kind):
${e.n.map(({id:e,summary:t})=>`  ${i.i[e].padEnd(19)} ${t}`).join(`
`)}`,o=t.n({usage:a,options:i.t,details:`Single values are applied last. Warnings and values to fill in go to standard error.
"lint" lists what the host cluster must provide.

Exit codes: 0 success, 1 the printed file has errors, 2 usage error.`,allowPositionals:!0,argumentChoices:i.a,run:async(e,i,[a,...o])=>{if(o.length>0)throw new r.t(`one starting point at a time`);let{ok:s,values:c}=await n.n({...e,startingPoint:a},i);return await t.B(i,c),+!s}});exports.initCommand=o;