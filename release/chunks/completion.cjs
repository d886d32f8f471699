"use strict";Object.defineProperty(exports,Symbol.toStringTag,{value:`Module`});const e=require("./cli-messages.cjs"),t=require("./cli-common.cjs");var n=[`bash`,`zsh`,`fish`],r=`Prints a script that completes commands and options in your shell.

Usage: vcluster-wizard completion ${n.join(`|`)}`,i=`For the current shell, run: source <(vcluster-wizard completion bash)
In fish, run:               vcluster-wizard completion fish | source
To keep it, add that line to the shell's startup file.

Exit codes: 0 success, 2 usage error.`,a=`autoload -U +X compinit && compinit
autoload -U +X bashcompinit && bashcompinit
`,o=o=>t.n({usage:r,options:{},details:i,allowPositionals:!0,run:async(r,i,[s,...d])=>{if(s===void 0||d.length>0)throw new e.t(`name one shell: ${n.join(`, `)}`);let f=t.ai(`completion`,s,n),p=await o();return await i.out(function(e,t){if(e===`fish`)return t.flatMap(u).join(``);let n=`_vcluster_wizard() {
  local words='${t.map(({name:e})=>e).join(` `)}'
  if [[ $COMP_CWORD -gt 1 ]]; then
    case "\${COMP_WORDS[1]}" in
${t.map(c).join(`
`)}
    esac
    [[ \${COMP_WORDS[COMP_CWORD]} == -* ]] || words=''
    case "\${COMP_WORDS[1]} \${COMP_WORDS[COMP_CWORD-1]}" in
${t.flatMap(l).join(`
`)}
    esac
  fi
  COMPREPLY=($(compgen -W "$words" -- "\${COMP_WORDS[COMP_CWORD]}"))
}
complete -o default -F _vcluster_wizard vcluster-wizard
`;return e===`zsh`?a+n:n}(f,p)),0}});function s({options:e}){return[...Object.entries(e).map(([e,n])=>({flag:t.si(e),shortName:n.short,choices:n.type===`choice`?n.choices:void 0})),{flag:`--help`}]}function c(e){let t=s(e).map(({flag:e})=>e);return`      ${e.name}) words='${t.join(` `)}' ;;`}function l(e){let t=[],{name:n,argumentChoices:r}=e;r&&t.push(`      '${n} ${n}') words+=' ${r.join(` `)}' ;;`);for(let{flag:n,shortName:r,choices:i}of s(e)){if(i===void 0)continue;let a=(r===void 0?[n]:[n,`-${r}`]).map(t=>`'${e.name} ${t}'`).join(` | `);t.push(`      ${a}) words='${i.join(` `)}' ;;`)}return t}function u(e){let t=e.summary.replaceAll(`'`,String.raw`\'`),n=`complete -c vcluster-wizard -n __fish_use_subcommand -f -a ${e.name} -d '${t}'
`,r=s(e).map(({flag:t,choices:n})=>{let r=t.slice(2),i=n===void 0?``:` -x -a '${n.join(` `)}'`;return`complete -c vcluster-wizard -n '__fish_seen_subcommand_from ${e.name}' -l ${r}${i}
`});return[n,...e.argumentChoices?[`complete -c vcluster-wizard -n '__fish_seen_subcommand_from ${e.name}' -a '${e.argumentChoices.join(` `)}'
`]:[],...r]}exports.createCompletionCommand=o;