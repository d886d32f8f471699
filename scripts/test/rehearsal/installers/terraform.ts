import { deepStrictEqual, match, ok, rejects } from 'node:assert/strict'
import { cpSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { addVclusterPrefix } from '../../../../src/core/cluster/assumptions/fleet.ts'
import { publicChartSource } from '../../../../src/core/exchange/installers/shared/commands.ts'
import { terraformOverrideCommands } from '../../../../src/core/exchange/installers/terraform/install.ts'
import type { Delivery } from '../../../../src/wizard/delivery/deliver.ts'
import { delivered } from '../../../../src/wizard/delivery/deliver.fixture.ts'
import { findProgram } from '../programs.ts'
import { type Checkout, commitOwnFiles, type InstallerScenarios } from './checkout.ts'
import {
  embeddedForm,
  exactVersion,
  filesForTeams,
  formFor,
  newerChart,
  olderChart,
  printedCommands,
  sqliteForm,
  withPassword,
} from './form.ts'
import {
  assertInstalled,
  claimKinds,
  forbidServices,
  objectIdentities,
  releaseKinds,
  rememberObjects,
  revisionsOf,
  threeTeamsWithPassword,
} from './host.ts'
import { upgradeTwiceAndRollBack } from './reader.ts'

/**
 * Makes the command `terraform` run `program` (Terraform or OpenTofu), with providers only from the folder
 * `plugins`.
 */
export function prepareTerraform(
  { home, env }: Checkout,
  program: string,
  plugins: string | undefined,
): void {
  if (!plugins) throw new Error('pass --plugins with a folder that contains the Helm provider')
  const [bin, mirror, settings] = [join(home, 'bin'), join(home, 'mirror'), join(home, 'terraformrc')]
  mkdirSync(mirror)
  symlinkSync(findProgram(program), join(bin, 'terraform'))
  for (const registry of ['registry.terraform.io', 'registry.opentofu.org'])
    cpSync(
      resolve(plugins, 'registry.terraform.io/hashicorp/helm'),
      join(mirror, registry, 'hashicorp/helm'),
      { recursive: true },
    )
  writeFileSync(
    settings,
    `provider_installation {\n  filesystem_mirror {\n    path = ${JSON.stringify(mirror)}\n  }\n}\n`,
  )
  Object.assign(env, {
    KUBE_CONFIG_PATH: env['KUBECONFIG'],
    CHECKPOINT_DISABLE: '1',
    TF_CLI_CONFIG_FILE: settings,
    TF_CLI_ARGS_apply: '-auto-approve -no-color',
  })
}

/**
 * Finds the note that ends with a command containing `verb`, and returns that command with NAME replaced by
 * `name`.
 */
function notedCommand({ notes }: Delivery, verb: string, name: string): string {
  const command = notes.map((note) => note.split(': ').at(-1)).find((end) => end?.includes(` ${verb} `))
  ok(command, `no note has a command with "${verb}"`)
  return command.replaceAll('NAME', name)
}

const inFolder = 'terraform -chdir=vclusters'
const apply = `${inFolder} apply`
const planIsEmpty = `${inFolder} plan -detailed-exitcode`
const fileOf = (name: string) => `vclusters/clusters/${name}.yaml`

const tenantsModule = `variable "tenants" {
  default = {}
}

resource "helm_release" "tenant" {
  for_each         = var.tenants
  name             = each.key
  namespace        = each.value.namespace
  create_namespace = true
  repository       = "${publicChartSource.repository}"
  chart            = "vcluster"
  version          = "${exactVersion(olderChart)}"
}
`

export const terraformScenarios: InstallerScenarios = {
  /** Without its file of variables, Terraform would destroy the tenant. */
  async 'variable-file'(checkout) {
    const { client, newName, publish, write, sh } = checkout
    const name = newName('tenant')
    await publish(sqliteForm, [name])
    write([
      { name: '.gitignore', text: '.terraform*\n*.tfstate*\n' },
      { name: 'live/main.tf', text: tenantsModule },
      {
        name: 'live/staging.tfvars',
        text: `tenants = {\n  ${name} = { namespace = "${addVclusterPrefix(name)}" }\n}\n`,
      },
    ])
    await commitOwnFiles(checkout)
    await sh('cd live; terraform init; terraform apply -var-file=staging.tfvars')
    const dataIsKept = await rememberObjects(client, [name], claimKinds)
    await upgradeTwiceAndRollBack(checkout, name, {
      async beforeUpgrade(command) {
        const answer = await sh(`echo no | ${command} || true`, { TF_CLI_ARGS_apply: '-no-color' })
        match(answer, /0 to add, 1 to change, 0 to destroy[^]*Enter a value/)
      },
    })
    await dataIsKept()
  },

  async 'twelve-teams'({ client, newName, publish, write, raiseVersion, sh }) {
    const [added, upgraded, removed] = [newName('added'), newName('upgraded'), newName('removed')]
    const others = Array.from({ length: 10 }, () => newName('team'))
    const teams = [...others, upgraded, removed]
    const output = filesForTeams(sqliteForm, 'terraform', teams)
    await publish(sqliteForm, [...teams, added])
    write(output.files)
    await sh(`${printedCommands(output)}\n${inFolder} validate\n${inFolder} fmt -check\n${planIsEmpty}`)
    await assertInstalled(client, sqliteForm, teams)
    const othersAreUntouched = await rememberObjects(client, others, releaseKinds)
    const removedStillRuns = await rememberObjects(client, [removed], releaseKinds)
    const dataIsKept = await rememberObjects(client, teams, claimKinds)

    write(filesForTeams(sqliteForm, 'terraform', [added]).files.filter(({ name }) => name === fileOf(added)))
    await sh(apply)
    await assertInstalled(client, sqliteForm, [added])

    raiseVersion(fileOf(upgraded))
    await sh(apply)
    await assertInstalled(client, sqliteForm, [upgraded], newerChart)

    await rejects(sh(`rm ${fileOf(removed)}\n${apply}`), /prevent_destroy/)
    await sh(`${notedCommand(output, 'state rm', removed)}\n${planIsEmpty}`)
    await removedStillRuns()
    await sh(notedCommand(output, 'uninstall', removed))
    deepStrictEqual(await revisionsOf(client, removed), [])
    await dataIsKept()
    await othersAreUntouched()
  },

  password: threeTeamsWithPassword('terraform'),

  async 'failed-install'({ client, newName, publish, write, sh }) {
    const name = newName('team')
    const output = filesForTeams(sqliteForm, 'terraform', [name])
    await publish(sqliteForm, [name])
    write(output.files)
    const allow = await forbidServices(client, name)
    await rejects(sh(printedCommands(output)), /quota/)
    await allow()
    await sh(`${notedCommand(output, 'import', name)}\n${apply}\n${planIsEmpty}`)
    await assertInstalled(client, sqliteForm, [name])
  },

  async single({ client, newName, publish, write, raiseVersion, sh }) {
    const name = newName('single')
    const config = withPassword(formFor(embeddedForm, name))
    const { files } = delivered(config, 'terraform')
    const valuesFiles = files.filter(({ language }) => language === 'yaml').map((file) => file.name)
    await publish(config, [name])
    write(files)
    await sh(terraformOverrideCommands.write(valuesFiles, olderChart))
    await sh('terraform init\nterraform validate\nterraform fmt -check\nterraform apply')
    deepStrictEqual((await objectIdentities(client, [name], ['pods'])).length, 1)
    await sh(`${terraformOverrideCommands.remove()}\nterraform apply\nterraform plan -detailed-exitcode`)
    await assertInstalled(client, config, [name])
    const dataIsKept = await rememberObjects(client, [name], claimKinds)
    raiseVersion('main.tf')
    await sh('terraform apply')
    await assertInstalled(client, config, [name], newerChart)
    await sh('terraform apply -destroy')
    deepStrictEqual(await revisionsOf(client, name), [])
    await dataIsKept()
  },
}
