import {can, type Translate} from '#core'
import {buildAcceptAttribute} from '#lib/file-kinds'
import type {FileView} from '#services/files'
import {type Fields, type FormModel, field, type PageViewerContext, rowField} from '#web'
import {
  type CascadedResult,
  hasSameUnitOfMeasure,
  lacksNumeratorAndDenominator,
  listCombinableResults,
  rollUpMethods,
} from '../cascade/roll-up.ts'
import {formatIndicatorValue} from '../dashboard/indicator-row.ts'
import {formatIndicatorNumber, formatWeight} from '../decimal.ts'
import {findPreviousResult, resultToFormValues} from '../indicator/figures.ts'
import {indicatorResultFields, numeratorDenominatorFields} from '../indicator/indicator.fields.ts'
import {
  describeIndicatorFormula,
  describeRollUpMethod,
  formatTargetsForPeriod,
  parseIndicatorFraction,
} from '../indicator/measurement.ts'
import type {IndicatorTable} from '../tables.ts'
import {isRollUpMandatory, type ResultGrid, type ResultGridRow, type ResultGridRowInput} from './grid.ts'

/**
 * Builds the fields of one row of the results grid. Without a row, it returns every possible field, for the API
 * description.
 */
function buildRowFields(row: ResultGridRow | undefined): Fields {
  const fraction = row ? parseIndicatorFraction(row.indicator) : {numerator: '', denominator: ''}
  const {value, note} = indicatorResultFields(row?.indicator)
  const options = (t: Translate) =>
    (row?.offer ? [row.offer] : []).map(({rollUp, value}) => ({
      value: rollUp,
      label: `${t(`agreement.rollUp.${rollUp}`)} ${formatIndicatorNumber(value ?? 0)}`,
    }))
  const blank = row && isRollUpMandatory(row) ? null : 'agreement.grid.typed'
  const rollUp = field.select(rollUpMethods, 'agreement.rollUp', {optional: true, blank, options})
  const cells = {
    // `rollUp` chooses how to combine the results of subordinate agreements. It is displayed only where they can be
    // combined, but always parsed. A choice submitted from an outdated page therefore gets an error instead of being
    // ignored.
    ...(!row || (row.carriers.length > 0 && row.indicator.direction !== 'yes-no') ? {rollUp} : {}),
    ...(fraction && numeratorDenominatorFields(fraction)),
    value: value.widget.kind === 'radios' ? field.custom({...value.widget, kind: 'select'}, value.schema) : value,
    note: field.withSchema(field.textarea(8000, {optional: true, rows: 1}), note.schema),
    notDue: field.checkbox(),
    evidence: field.files({accept: buildAcceptAttribute()}),
  }
  // Labels include the indicator's number, because the error summary identifies a row only by its field's label.
  const values = {number: row?.indicator.number ?? 0}
  return Object.fromEntries(
    Object.entries<Fields[string]>(cells).map(
      ([
        part,
        {
          widget: {width: _, ...widget},
          schema,
        },
      ]) => [part, {widget: {...widget, label: `agreement.grid.${part}`, values}, schema}],
    ),
  )
}

export const buildResultGridFields = (rows: readonly ResultGridRow[]) =>
  field.rows({
    keys: rows.map(({indicator}) => indicator.id),
    fieldsOf: (id) => buildRowFields(rows.find(({indicator}) => indicator.id === id)),
  }) as field.Field<ResultGridRowInput[]>

/**
 * Returns the initial values of the form for entering a period's indicator results. Some results are calculated (rolled
 * up) from subordinate agreements. While that calculation is still possible, its method is preselected and the number
 * fields are left empty.
 */
export const buildResultGridValues = (rows: readonly ResultGridRow[]) =>
  Object.fromEntries(
    rows.flatMap(({indicator, result, offer}) => {
      const rollUp = (indicator.rollUp ?? result?.rollUp) && offer?.rollUp
      const figures = resultToFormValues(indicator, rollUp || !result ? undefined : result)
      const cells = {rollUp, ...figures, note: result?.note, notDue: !rollUp && result?.score === null}
      return Object.entries(cells).map(([part, value]) => [rowField(part, indicator.id), value])
    }),
  )

/**
 * Builds the rows of `/agreements/:id/reports/:period/results`, each with its targets, previous result and cascaded
 * results.
 */
export const buildResultGridView = (
  {rows, period, results}: ResultGrid,
  form: FormModel,
  files: Map<string, FileView[]>,
  {ability, t}: PageViewerContext,
) =>
  rows.map((row) => {
    const {indicator, result, carriers, offer, mayWait} = row
    const before = findPreviousResult(results, indicator.id, period)
    const cell = (part: string) => form.fields[rowField(part, indicator.id)]
    const count = listCombinableResults(indicator, carriers).length
    const seen = carriers.filter((carrier) => can(ability, 'read', 'Agreement', carrier))
    const isUnagreed = seen.length > 0 && !offer && indicator.direction !== 'yes-no'
    const isTyped = !isRollUpMandatory(row)
    const notDue = isTyped && (mayWait || result?.score === null)
    const offered = {rollUp: offer, numerator: isTyped, denominator: isTyped, value: isTyped, note: true, notDue}
    return {
      id: indicator.id,
      name: `${indicator.number}. ${indicator.name} (${indicator.measure})`,
      hints: [
        t('agreement.targetsAre', {targets: formatTargetsForPeriod(indicator, period, t)}),
        describeIndicatorFormula(indicator, t),
        describeRollUpMethod(indicator, t) || (isUnagreed ? t('agreement.grid.notAgreed') : ''),
        before &&
          t('agreement.grid.before', {months: before.period, value: formatIndicatorValue(before.value, indicator, t)}),
      ].filter(Boolean),
      carried: seen.length > 0 || offer ? t('agreement.grid.carried', {count, of: carriers.length}) : null,
      carriers: seen.map((carrier) => ({name: carrier.name, text: formatCascadedResult(indicator, carrier, t)})),
      files: files.get(result?.id ?? '') ?? [],
      evidence: cell('evidence'),
      cells: Object.entries(offered).flatMap(([part, is]) => (is || cell(part)?.error ? (cell(part) ?? []) : [])),
    }
  })

function formatCascadedResult(indicator: IndicatorTable, carrier: CascadedResult, t: Translate): string {
  const {isSent, value, numerator, denominator, weight, measure} = carrier
  if (!isSent) return t('agreement.report.open')
  if (carrier.notDue) return t('agreement.field.notDue')
  if (lacksNumeratorAndDenominator(indicator, carrier))
    return `${formatIndicatorValue(value, carrier, t)} · ${t('agreement.grid.noParts')}`
  const fraction =
    numerator === null || denominator === null
      ? ''
      : ` (${formatIndicatorNumber(numerator)} ÷ ${formatIndicatorNumber(denominator)})`
  const use = hasSameUnitOfMeasure(indicator, carrier)
    ? t('cascade.ownWeight', {weight: formatWeight(weight)})
    : t('agreement.grid.otherMeasure', {measure})
  return `${formatIndicatorValue(value, carrier, t)}${fraction} · ${use}`
}
