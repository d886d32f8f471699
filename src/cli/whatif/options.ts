import { defaultConfig } from '../../core/index.ts'
import type { OptionsWithInlineFiles } from '../command.ts'
import {
  batchOption,
  clusterOption,
  defineConfigurationOptions,
  defineOutputOption,
  teamOptions,
} from '../options/common.ts'
import type { OptionTable, OptionValues } from '../options/table.ts'
import { nodeFailureOptions } from './node-failure.ts'

export const whatifOptions = {
  ...defineConfigurationOptions(defaultConfig.release),
  cluster: clusterOption,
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

/** The options that change the answer. Files may also be texts. */
export type WhatifInput = OptionsWithInlineFiles<OptionValues<typeof whatifOptions>, 'file' | 'cluster'>
