"use strict";Object.defineProperty(exports,Symbol.toStringTag,{value:`Module`});const e=require("./cli-messages.cjs");var t=/^(?:--stdio|--clientProcessId(?:=\d+)?|\d+)$/,n={help:`Shows the findings of "lint" while you type, in every editor that speaks the Language Server Protocol.

Usage: vcluster-wizard lsp

Editors start this command, and talk to it over standard input and output. docs/editors.md has the settings for them. It uses the rules and
defaults of your team, as "lint" does.
`,options:{},run:async(n,r)=>{let i=n.find(e=>!t.test(e));if(i!==void 0)throw new e.t(`unknown option ${i}`);let{serveEditor:a}=await Promise.resolve().then(()=>require("./serve-editor.cjs"));return await a(r),0}};exports.lspCommand=n;