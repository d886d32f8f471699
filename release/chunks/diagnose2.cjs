"use strict";Object.defineProperty(exports,Symbol.toStringTag,{value:`Module`});const e=require("./diagnosis-report.cjs"),t=require("./diagnosis-text.cjs"),n=require("./diagnose.cjs"),r=require("./cli-common.cjs"),i=require("./cli-messages.cjs"),a=require("./config-without-values.cjs"),o=require("./team-options.cjs");var s=r.n({usage:`Finds the cause of an error, and shows how to repair it without losing data.

Usage: vcluster-wizard diagnose [FILE] [options]
       kubectl describe pod POD | vcluster-wizard diagnose -f vcluster.yaml

FILE contains what you see: pods, events, log lines, or errors of Helm, Argo CD, Flux, vcluster or kubectl. Without it,
standard input is read. The text is not stored, and secrets in it are not printed.`,options:{...n.t,...r.b,output:r.m([`text`,`json`])},details:`There are three answers: a known cause with steps, "Healthy" with what proves it, or not known, with one more command to run
and no steps. Commands that change something are printed only if the text shows whose cluster it is. They are marked, and follow
the command that confirms the cause. NAME, NAMESPACE and other words in capitals stand for what the text does not say.

Exit codes: 0 healthy, a trial has passed, or a failure in "helm history" is over; 1 a cause was found or is not known yet;
2 usage error, or the text is too long.`,allowPositionals:!0,run:async(r,s,[l=`-`,...u])=>{if(r.printConfig){let e=r.file?.[0],t=await a.h(s,r,e);return await o.n(s,`diagnose`,r,t),0}if(u.length>0)throw new i.t(`takes one file; values files follow -f`);let d=await n.r({...r,text:l},s);return await s.out(r.output===`json`?function(t){return`${i.i(e.toPublicDiagnosis(t),2)}
`}(d):t.t(d)),c(d)}});function c({diagnosis:e}){let t=e.kind===`unknown`&&e.isResolved,n=e.kind===`unknown`&&e.isTrialPassed;return e.kind===`healthy`||t||n?0:1}exports.diagnoseCommand=s;