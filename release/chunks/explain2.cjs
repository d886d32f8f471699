"use strict";Object.defineProperty(exports,Symbol.toStringTag,{value:`Module`});const e=require("./core-import.cjs"),t=require("./explain.cjs"),n=require("./cli-common.cjs");var r={chart:{type:`string`,argument:`VERSION`,help:`chart version of the settings`,default:e.fi.chart},charts:n.u},i=n.n({usage:`Explains a rule or a setting, or finds the settings that answer a question.

Usage: vcluster-wizard explain RULE | PATH | WORDS... [options]`,options:r,details:`Examples:
  vcluster-wizard explain etcd-replicas-even
  vcluster-wizard explain sync.toHost.ingresses
  vcluster-wizard explain why does kubectl top not work

A single word with hyphens is the ID of a rule. The command "rules" lists the IDs.

Exit codes: 0 success, 2 usage error, unknown rule or setting, or no result.`,allowPositionals:!0,run:async({chart:e},n,r)=>(await n.out(await t.t(r,e)),0)});exports.explainCommand=i;