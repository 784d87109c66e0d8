import {can, type Translate} from '#core'
import {type FormModel, type PageReader, rowField} from '#web'
import {type Carrier, counted, isComparable, lacksParts} from '../cascade/roll-up.ts'
import {valueText} from '../dashboard/indicator-row.ts'
import {formatValue, formatWeight} from '../decimal.ts'
import {resultBefore} from '../indicator/figures.ts'
import {fractionText, rollUpText, targetsInText} from '../indicator/measurement.ts'
import type {IndicatorTable} from '../tables.ts'
import {type Grid, isBound} from './grid.ts'

/** The rows of `/agreements/:id/reports/:period/results`, each with what one needs to judge its figure. */
export const gridShown = ({rows, period, results}: Grid, form: FormModel, {ability, t}: PageReader) =>
  rows.map((row) => {
    const {indicator, result, carriers, offer, mayWait} = row
    const before = resultBefore(results, indicator.id, period)
    const cell = (part: string) => form.fields[rowField(part, indicator.id)]
    const count = counted(indicator, carriers).length
    const seen = carriers.filter((carrier) => can(ability, 'read', 'Agreement', carrier))
    const isUnagreed = seen.length > 0 && !offer && indicator.direction !== 'yes-no'
    const isTyped = !isBound(row)
    const notDue = isTyped && (mayWait || result?.score === null)
    const offered = {rollUp: offer, numerator: isTyped, denominator: isTyped, value: isTyped, note: true, notDue}
    return {
      id: indicator.id,
      name: `${indicator.number}. ${indicator.name} (${indicator.measure})`,
      hints: [
        t('agreement.targetsAre', {targets: targetsInText(indicator, period, t)}),
        fractionText(indicator, t),
        rollUpText(indicator, t) || (isUnagreed ? t('agreement.grid.notAgreed') : ''),
        before && t('agreement.grid.before', {months: before.period, value: valueText(before.value, indicator, t)}),
      ].filter(Boolean),
      carried: seen.length > 0 || offer ? t('agreement.grid.carried', {count, of: carriers.length}) : null,
      carriers: seen.map((carrier) => ({name: carrier.name, text: carrierText(indicator, carrier, t)})),
      evidence: cell('evidence'),
      cells: Object.entries(offered).flatMap(([part, is]) => (is || cell(part)?.error ? (cell(part) ?? []) : [])),
    }
  })

function carrierText(indicator: IndicatorTable, carrier: Carrier, t: Translate): string {
  const {isSent, value, numerator, denominator, weight, measure} = carrier
  if (!isSent) return t('agreement.report.open')
  if (carrier.notDue) return t('agreement.field.notDue')
  if (lacksParts(indicator, carrier)) return `${valueText(value, carrier, t)} · ${t('agreement.grid.noParts')}`
  const fraction =
    numerator === null || denominator === null ? '' : ` (${formatValue(numerator)} ÷ ${formatValue(denominator)})`
  const use = isComparable(indicator, carrier)
    ? t('cascade.ownWeight', {weight: formatWeight(weight)})
    : t('agreement.grid.otherMeasure', {measure})
  return `${valueText(value, carrier, t)}${fraction} · ${use}`
}
