// What a new edition of an agreement changes: its scale and periods, and indicators that are added, dropped, or given
// other weights or targets.
import type {Translate} from '#core'
import {type AssertSchemaAccepts, createImmutableJsonReader} from '#lib'
import {formatIndicatorNumber, formatWeight} from '../decimal.ts'
import type {AgreementScale} from '../framework/framework.ts'
import {isIndicatorDropped} from '../indicator/indicator.ts'
import {
  describeIndicatorFormula,
  describePeriodTargets,
  describeRollUpMethod,
  parseYearlyTargets,
  withMeasurementDefaults,
} from '../indicator/measurement.ts'
import type {AgreementChangeTable, AgreementTable, IndicatorTable} from '../tables.ts'
import {parseAgreementPeriods} from './agreement.ts'
import {agreementEditionSchema} from './agreement-edition.schema.ts'

/** The part of an agreement that a change may touch. `periods` are in months. */
export type AgreementEdition = {scale: AgreementScale; periods: number[]; indicators: IndicatorTable[]}

type ReadAgreementEdition = (json: string) => AssertSchemaAccepts<typeof agreementEditionSchema, AgreementEdition>
export const readAgreementEdition = createImmutableJsonReader(
  'agreement edition',
  agreementEditionSchema,
) as ReadAgreementEdition

export const buildAgreementEdition = (
  row: Pick<AgreementTable, 'scale' | 'periods'>,
  indicators: IndicatorTable[],
): AgreementEdition => ({
  scale: row.scale,
  periods: parseAgreementPeriods(row),
  indicators,
})

function parseEdition(json: string): AgreementEdition {
  const edition = readAgreementEdition(json)
  return {...edition, indicators: edition.indicators.map(withMeasurementDefaults)}
}

export const getEditionAfterChange = ({newEdition}: Pick<AgreementChangeTable, 'newEdition'>): AgreementEdition =>
  parseEdition(newEdition)

/** Returns the version of the agreement that was in force before this change was signed. */
export const getEditionBeforeChange = ({
  oldEdition,
  newEdition,
}: Pick<AgreementChangeTable, 'oldEdition' | 'newEdition'>) => parseEdition(oldEdition ?? newEdition)

/**
 * Formats an indicator's targets for display, such as `70 / 75 / 80`, or returns the label for a yes-or-no indicator.
 */
export const formatIndicatorTargets = (row: Pick<IndicatorTable, 'direction' | 'targets'>, t: Translate): string => {
  if (row.direction === 'yes-no') return t('agreement.direction.yes-no')
  return parseYearlyTargets(row).map(formatIndicatorNumber).join(' / ') || t('agreement.noTargets')
}

const comparedFields: readonly [label: string, say: (row: IndicatorTable, t: Translate) => string][] = [
  ['agreement.field.name', ({name}) => name],
  ['agreement.field.weight', ({weight}) => formatWeight(weight)],
  ['agreement.field.measure', ({measure}) => measure],
  ['agreement.field.direction', ({direction}, t) => t(`agreement.direction.${direction}`)],
  ['agreement.field.targets', formatIndicatorTargets],
  ['agreement.field.periodTargets', describePeriodTargets],
  ['agreement.field.fraction', describeIndicatorFormula],
  ['agreement.field.combining', describeRollUpMethod],
  ['agreement.field.dataSource', ({dataSource}) => dataSource ?? ''],
  ['agreement.field.evidence', ({evidence}) => evidence ?? ''],
]

export type AgreementDifference = {
  kind: 'terms' | 'added' | 'dropped' | 'changed'
  name: string
  fields: {label: string; before: string; after: string}[]
}

/** Lists the differences between two versions of an agreement: first in scale and periods, then in each indicator. */
export const compareAgreementEditions = (
  before: AgreementEdition,
  after: AgreementEdition,
  t: Translate,
): AgreementDifference[] => [
  ...compareTerms(before, after, t),
  ...compareIndicators(before.indicators, after.indicators, t),
]

function compareTerms(before: AgreementEdition, after: AgreementEdition, t: Translate): AgreementDifference[] {
  const scaleLabel = ({scale}: AgreementEdition) => t(`agreement.scale.${scale}`)
  const periodsLabel = ({periods}: AgreementEdition) =>
    periods.map((months) => t('agreement.months', {months})).join(', ')
  const fields = [
    {label: t('agreement.field.scale'), before: scaleLabel(before), after: scaleLabel(after)},
    {label: t('agreement.field.periods'), before: periodsLabel(before), after: periodsLabel(after)},
  ].filter((field) => field.before !== field.after)
  return fields.length === 0 ? [] : [{kind: 'terms', name: '', fields}]
}

function compareIndicators(
  before: readonly IndicatorTable[],
  after: readonly IndicatorTable[],
  t: Translate,
): AgreementDifference[] {
  const byId = (rows: readonly IndicatorTable[]) =>
    new Map(rows.filter((row) => !isIndicatorDropped(row)).map((row) => [row.id, row]))
  const was = byId(before)
  const is = byId(after)
  const dropped = [...was.values()].filter(({id}) => !is.has(id))
  return [
    ...[...is.values()].flatMap((row): AgreementDifference[] => {
      const old = was.get(row.id)
      const fields = comparedFields
        .map(([label, say]) => ({label: t(label), before: old ? say(old, t) : '', after: say(row, t)}))
        .filter((field) => field.before !== field.after)
      return fields.length === 0 ? [] : [{kind: old ? 'changed' : 'added', name: old?.name ?? row.name, fields}]
    }),
    ...dropped.map(({name}): AgreementDifference => ({kind: 'dropped', name, fields: []})),
  ]
}
