import { t } from '../../../../i18n/index.ts'
import { chooseChartId } from '../../../chart/releases/resolve-version.ts'
import type { Fix } from '../../engine/rule.ts'

export const buildUseChartFix = (minor: string): Fix => ({
  kind: 'confirm',
  title: t`Use vCluster ${minor}`,
  patch: { chart: chooseChartId(minor) },
})
