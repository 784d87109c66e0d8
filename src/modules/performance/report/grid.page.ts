import type {Translate} from '#core'
import {type FormModel, rowField} from '#web'
import {type Carrier, counted, isComparable} from '../cascade/roll-up.ts'
import {valueText} from '../dashboard/indicator-row.ts'
import {formatValue, formatWeight} from '../decimal.ts'
import {resultBefore} from '../indicator/figures.ts'
import {fractionText, targetsInText} from '../indicator/measurement.ts'
import type {IndicatorTable} from '../tables.ts'
import type {Grid} from './grid.ts'

/** The rows of `/agreements/:id/reports/:period/results`, each with what one needs to judge its figure. */
export const gridShown = ({rows, period, results}: Grid, form: FormModel, t: Translate) =>
  rows.map(({indicator, carriers, offers}) => {
    const before = resultBefore(results, indicator.id, period)
    const cell = (part: string) => form.fields[rowField(part, indicator.id)] ?? []
    const hasChoice = offers.length > 0 || form.fields[rowField('rollUp', indicator.id)]?.error
    const count = counted(indicator, carriers).length
    return {
      id: indicator.id,
      name: `${indicator.number}. ${indicator.name} (${indicator.measure})`,
      hints: [
        t('agreement.targetsAre', {targets: targetsInText(indicator, period, t)}),
        fractionText(indicator, t),
        before && t('agreement.grid.before', {months: before.period, value: valueText(before.value, indicator, t)}),
      ].filter(Boolean),
      carried: carriers.length > 0 ? t('agreement.grid.carried', {count, of: carriers.length}) : null,
      carriers: carriers.map((carrier) => ({name: carrier.name, text: carrierText(indicator, carrier, t)})),
      cells: [...(hasChoice ? ['rollUp'] : []), 'numerator', 'denominator', 'value', 'note'].flatMap(cell),
    }
  })

function carrierText(indicator: IndicatorTable, carrier: Carrier, t: Translate): string {
  const {isSent, value, numerator, denominator, weight, measure} = carrier
  if (!isSent) return t('agreement.report.open')
  const fraction =
    numerator === null || denominator === null ? '' : ` (${formatValue(numerator)} ÷ ${formatValue(denominator)})`
  const use = isComparable(indicator, carrier)
    ? t('cascade.ownWeight', {weight: formatWeight(weight)})
    : t('agreement.grid.otherMeasure', {measure})
  return `${valueText(value, carrier, t)}${fraction} · ${use}`
}
