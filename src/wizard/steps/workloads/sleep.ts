import { t } from '../../../i18n/index.ts'
import {
  allOf,
  beforeVersion,
  whenSettingIsTrue,
  sinceVersion,
  getDottedValue,
} from '../../form/conditions.ts'
import { defineField, syncsWorkloadsToHost } from '../../form/field.ts'
import type { ConfigCondition, FormRow, StepEntry } from '../../form/step.ts'
import { toTextOrFallback } from '../../form/words.ts'
import { defineFeatureSwitch, whenInValuesFile } from '../../form/switch.ts'

// The section "Sleep when idle" of the Workloads step. The sleep settings moved in charts 0.24 and 0.32, so
// the same fields are declared once for each layout.

/** The dotted paths of the sleep settings in a range of chart versions. */
interface Layout {
  readonly when: ConfigCondition
  readonly root: string
  /** The section with `afterInactivity`, `schedule` and `exclude`. */
  readonly auto: string
  readonly wakeup: string
  readonly timeZone: string
  /** Unset if an idle time or a schedule is enough. */
  readonly enabled?: string
}

const buildSleepModeLayout = (when: ConfigCondition, root: string, wakeup: string): Layout => ({
  when,
  root,
  auto: `${root}.autoSleep`,
  wakeup: `${root}.${wakeup}`,
  timeZone: `${root}.timeZone`,
  enabled: `${root}.enabled`,
})

const layouts: readonly Layout[] = [
  {
    when: sinceVersion('0.32'),
    root: 'sleep.auto',
    auto: 'sleep.auto',
    wakeup: 'sleep.auto.wakeup',
    timeZone: 'sleep.auto.timezone',
  },
  buildSleepModeLayout(allOf(sinceVersion('0.24'), beforeVersion('0.32')), 'sleepMode', 'autoWakeup'),
  buildSleepModeLayout(beforeVersion('0.24'), 'experimental.sleepMode', 'autoSleep.wakeup'),
]

const isSleepConfigured =
  ({ enabled, auto }: Layout): ConfigCondition =>
  (config, view) =>
    enabled
      ? whenSettingIsTrue(enabled)(config, view)
      : ['afterInactivity', 'schedule'].some((key) => whenInValuesFile(`${auto}.${key}`)(config, view))

function buildSleepEntries(layout: Layout): readonly StepEntry[] {
  const { root, auto, wakeup, timeZone, enabled } = layout
  // Without a switch in the chart, the fields must stay while the idle time is retyped.
  const when = enabled ? allOf(layout.when, whenSettingIsTrue(enabled)) : layout.when
  return [
    defineFeatureSwitch({
      questionId: `sleep-in-${root}`,
      title: 'Automatic sleep',
      help: 'Scales workloads down. Not meant for production.',
      when: layout.when,
      valuesWhenOn: { ...(enabled && { [enabled]: true }), [`${auto}.afterInactivity`]: '1h' },
      pathsRemovedWhenOff: [root],
      isActive: isSleepConfigured(layout),
    }),
    {
      ...defineField(
        `${auto}.afterInactivity`,
        'Idle time',
        'The largest unit is h: a day is 24h.',
        '1h',
        when,
      ),
      format: 'go-duration',
    },
    defineField(
      `${auto}.schedule`,
      'Sleep schedule',
      'When to sleep, as a cron expression.',
      '0 20 * * *',
      when,
    ),
    defineField(
      `${wakeup}.schedule`,
      'Wake-up schedule',
      'When to wake, as a cron expression.',
      '0 7 * * 1-5',
      when,
    ),
    defineField(timeZone, 'Time zone', 'Applies to both schedules.', 'Europe/Berlin', when),
    defineField(
      `${auto}.exclude.selector.labels`,
      'Never sleep',
      'Workloads with these labels keep running.',
      'sleep: never',
      when,
    ),
  ]
}

export const sleepsWhenIdle: ConfigCondition = (config, view) =>
  layouts.some((layout) => layout.when(config, view) && isSleepConfigured(layout)(config, view))

export const sleepFold: FormRow = {
  title: 'Sleep when idle',
  when: syncsWorkloadsToHost,
  entries: layouts.flatMap(buildSleepEntries),
  summarise: (config, view) => {
    const layout = layouts.find(
      (candidate) => candidate.when(config, view) && isSleepConfigured(candidate)(config, view),
    )
    if (!layout) return t`off`
    const idleTime = toTextOrFallback(getDottedValue(view.effective, `${layout.auto}.afterInactivity`), '')
    return idleTime === '' ? t`on` : t`after ${idleTime}`
  },
}
