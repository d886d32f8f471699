import { t } from '../../../i18n/index.ts'
import {
  allOf,
  beforeVersion,
  whenSettingIsTrue,
  sinceVersion,
  getDottedValue,
} from '../../form/conditions.ts'
import type { ConfigCondition, FormRow, StepEntry } from '../../form/step.ts'
import { toNonEmptyTextOr } from '../../form/format-values.ts'
import { defineFeatureSwitch, whenInValuesFile } from '../../form/switch.ts'

// The section "Sleep when idle" of the Workloads step. The sleep settings moved in charts 0.24 and 0.32, so
// the same fields are declared once for each layout.

/** The dotted paths of the sleep settings in a range of chart versions. */
interface SleepLayout {
  readonly appliesToChart: ConfigCondition
  readonly rootPath: string
  /** The section with `afterInactivity`, `schedule` and `exclude`. */
  readonly autoSleepPath: string
  readonly wakeupPath: string
  readonly timeZonePath: string
  /** Unset if the chart has no such setting, because an idle time or a schedule turns sleep on. */
  readonly enabledPath?: string
}

const layouts: readonly SleepLayout[] = [
  {
    appliesToChart: sinceVersion('0.32'),
    rootPath: 'sleep.auto',
    autoSleepPath: 'sleep.auto',
    wakeupPath: 'sleep.auto.wakeup',
    timeZonePath: 'sleep.auto.timezone',
  },
  {
    appliesToChart: allOf(sinceVersion('0.24'), beforeVersion('0.32')),
    rootPath: 'sleepMode',
    autoSleepPath: 'sleepMode.autoSleep',
    wakeupPath: 'sleepMode.autoWakeup',
    timeZonePath: 'sleepMode.timeZone',
    enabledPath: 'sleepMode.enabled',
  },
  {
    appliesToChart: beforeVersion('0.24'),
    rootPath: 'experimental.sleepMode',
    autoSleepPath: 'experimental.sleepMode.autoSleep',
    wakeupPath: 'experimental.sleepMode.autoSleep.wakeup',
    timeZonePath: 'experimental.sleepMode.timeZone',
    enabledPath: 'experimental.sleepMode.enabled',
  },
]

export const sleepWhenIdleSection: FormRow = {
  title: 'Sleep when idle',
  entries: layouts.flatMap((layout) => [defineSleepSwitch(layout), ...defineSleepFields(layout)]),
  summarise: (config, view) => {
    const layout = layouts.find((candidate) => whenSleepIsOn(candidate)(config, view))
    if (!layout) return t`off`
    const idleTimeValue = getDottedValue(view.effectiveValues, `${layout.autoSleepPath}.afterInactivity`)
    const idleTime = toNonEmptyTextOr(idleTimeValue, '')
    return idleTime === '' ? t`on` : t`after ${idleTime}`
  },
}

export const sleepsWhenIdle: ConfigCondition = (config, view) =>
  layouts.some((layout) => whenSleepIsOn(layout)(config, view))

/** Builds the condition that the chart has this layout, and that the values turn sleep on. */
function whenSleepIsOn(layout: SleepLayout): ConfigCondition {
  return allOf(layout.appliesToChart, whenValuesEnableSleep(layout))
}

function whenValuesEnableSleep({ enabledPath, autoSleepPath }: SleepLayout): ConfigCondition {
  if (enabledPath) return whenSettingIsTrue(enabledPath)
  const hasIdleTime = whenInValuesFile(`${autoSleepPath}.afterInactivity`)
  const hasSchedule = whenInValuesFile(`${autoSleepPath}.schedule`)
  return (config, view) => hasIdleTime(config, view) || hasSchedule(config, view)
}

function defineSleepSwitch(layout: SleepLayout): StepEntry {
  const { appliesToChart, rootPath, autoSleepPath, enabledPath } = layout
  const enablingValues = enabledPath ? { [enabledPath]: true } : {}
  return defineFeatureSwitch({
    questionId: `sleep-in-${rootPath}`,
    title: 'Automatic sleep',
    help: 'Scales workloads down. Not meant for production.',
    when: appliesToChart,
    valuesWhenOn: { ...enablingValues, [`${autoSleepPath}.afterInactivity`]: '1h' },
    pathsRemovedWhenOff: [rootPath],
    isActive: whenValuesEnableSleep(layout),
  })
}

function defineSleepFields(layout: SleepLayout): readonly StepEntry[] {
  const { appliesToChart, autoSleepPath, wakeupPath, timeZonePath, enabledPath } = layout
  // Without an `enabled` setting, clearing the idle time turns sleep off. The fields are then always shown,
  // so that they do not vanish while the user retypes the idle time.
  const when = enabledPath ? whenSleepIsOn(layout) : appliesToChart
  return [
    {
      path: `${autoSleepPath}.afterInactivity`,
      title: 'Idle time',
      help: 'The largest unit is h: a day is 24h.',
      example: '1h',
      when,
      format: 'go-duration',
    },
    {
      path: `${autoSleepPath}.schedule`,
      title: 'Sleep schedule',
      help: 'When to sleep, as a cron expression.',
      example: '0 20 * * *',
      when,
    },
    {
      path: `${wakeupPath}.schedule`,
      title: 'Wake-up schedule',
      help: 'When to wake, as a cron expression.',
      example: '0 7 * * 1-5',
      when,
    },
    {
      path: timeZonePath,
      title: 'Time zone',
      help: 'Applies to both schedules.',
      example: 'Europe/Berlin',
      when,
    },
    {
      path: `${autoSleepPath}.exclude.selector.labels`,
      title: 'Never sleep',
      help: 'Workloads with these labels keep running.',
      example: 'sleep: never',
      when,
    },
  ]
}
