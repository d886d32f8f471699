import { defaultConfig } from '../../core/index.ts'
import type { OptionsWithInlineFiles } from '../command.ts'
import {
  batchOption,
  hostFactFilesOption,
  defineConfigurationOptions,
  defineOutputOption,
  teamOptions,
} from '../options/common.ts'
import type { OptionTable, OptionValues } from '../options/table.ts'
import { nodeFailureOptions } from './node-failure.ts'

/** The command-line options of `whatif`, which simulates failures of pods, nodes and zones. */
export const whatifOptions = {
  ...defineConfigurationOptions(defaultConfig.release),
  cluster: hostFactFilesOption,
  ...nodeFailureOptions,
  tainted: {
    type: 'count',
    argument: 'N',
    help: 'number of other nodes, whose taints keep these pods off, such as control-plane nodes',
  },
  ...teamOptions,
  output: defineOutputOption(['text', 'json']),
  batch: batchOption,
} as const satisfies OptionTable

/** The options that name files: the values files, and the files with facts about the host cluster. */
type FileOptionName = 'file' | 'cluster'

/**
 * The input of the simulation, which the command line, the library and the MCP server share. It lacks the
 * options that only the terminal needs, such as `--output`. In place of a file's path, a caller may pass its
 * content.
 */
export type WhatifInput = OptionsWithInlineFiles<OptionValues<typeof whatifOptions>, FileOptionName>
