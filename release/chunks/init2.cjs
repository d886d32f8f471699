"use strict";Object.defineProperty(exports,Symbol.toStringTag,{value:`Module`});const e=require("./failures.cjs"),t=require("./command.cjs"),n=require("./init.cjs"),r=require("./cli-common.cjs"),i=require("./cli-messages.cjs"),a=require("./options.cjs");var o=`Prints the values file that the page gives for a starting point and your answers.

Usage: vcluster-wizard init [STARTING-POINT] [options] > vcluster.yaml

Starting points (default: highly-available, and small with --platform kind):
${e.c.map(({id:e,summary:t})=>`  ${a.i[e].padEnd(19)} ${t}`).join(`
`)}`,s=r.n({usage:o,options:a.t,details:`Single values are applied last. Warnings and values to fill in go to standard error. Install the file under the name that you
gave here, because its scheduling rules select pods by that name. "lint" lists what the host cluster must provide.

Exit codes: 0 success, 1 the printed file has errors, 2 usage error.`,allowPositionals:!0,argumentChoices:a.a,run:async(e,r,[a,...o])=>{if(o.length>0)throw new i.t(`one starting point at a time`);let{ok:s,values:c}=await n.n({...e,startingPoint:a},r);return await t.i(r,c),+!s}});exports.initCommand=s;