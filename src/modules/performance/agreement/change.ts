// What a new edition of an agreement changes: its scale and periods, and indicators that are added, dropped, or given
// other weights or targets.
import type {Translate} from '#core'
import {type AcceptedBy, frozenJsonReader} from '#lib'
import {formatValue, formatWeight} from '../decimal.ts'
import type {Scale} from '../framework/framework.ts'
import {isDropped} from '../indicator/indicator.ts'
import {fractionText, periodTargetsText, rollUpText, targetsOf, withMeasurement} from '../indicator/measurement.ts'
import type {AgreementChangeTable, AgreementTable, IndicatorTable} from '../tables.ts'
import {periodsOf} from './agreement.ts'
import {agreementEditionSchema} from './agreement-edition.schema.ts'

/** The part of an agreement that a change may touch. `periods` are in months. */
export type Edition = {scale: Scale; periods: number[]; indicators: IndicatorTable[]}

type ReadAgreementEdition = (json: string) => AcceptedBy<typeof agreementEditionSchema, Edition>
export const readAgreementEdition = frozenJsonReader(
  'agreement edition',
  agreementEditionSchema,
) as ReadAgreementEdition

export const editionOf = (row: Pick<AgreementTable, 'scale' | 'periods'>, indicators: IndicatorTable[]): Edition => ({
  scale: row.scale,
  periods: periodsOf(row),
  indicators,
})

function storedEdition(json: string): Edition {
  const edition = readAgreementEdition(json)
  return {...edition, indicators: edition.indicators.map(withMeasurement)}
}

export const editionAfter = ({newEdition}: Pick<AgreementChangeTable, 'newEdition'>): Edition =>
  storedEdition(newEdition)

/** Returns the version of the agreement that was in force before this change was signed. */
export const editionBefore = ({oldEdition, newEdition}: Pick<AgreementChangeTable, 'oldEdition' | 'newEdition'>) =>
  storedEdition(oldEdition ?? newEdition)

/**
 * Formats an indicator's targets for display, such as `70 / 75 / 80`, or returns the label for a yes-or-no indicator.
 */
export const targetsText = (row: Pick<IndicatorTable, 'direction' | 'targets'>, t: Translate): string => {
  if (row.direction === 'yes-no') return t('agreement.direction.yes-no')
  return targetsOf(row).map(formatValue).join(' / ') || t('agreement.noTargets')
}

const compared: readonly [label: string, say: (row: IndicatorTable, t: Translate) => string][] = [
  ['agreement.field.name', ({name}) => name],
  ['agreement.field.weight', ({weight}) => formatWeight(weight)],
  ['agreement.field.measure', ({measure}) => measure],
  ['agreement.field.direction', ({direction}, t) => t(`agreement.direction.${direction}`)],
  ['agreement.field.targets', targetsText],
  ['agreement.field.periodTargets', periodTargetsText],
  ['agreement.field.fraction', fractionText],
  ['agreement.field.combining', rollUpText],
  ['agreement.field.dataSource', ({dataSource}) => dataSource ?? ''],
  ['agreement.field.evidence', ({evidence}) => evidence ?? ''],
]

export type Difference = {
  kind: 'terms' | 'added' | 'dropped' | 'changed'
  name: string
  fields: {label: string; before: string; after: string}[]
}

/** Lists the differences between two versions of an agreement: first in scale and periods, then in each indicator. */
export const differences = (before: Edition, after: Edition, t: Translate): Difference[] => [
  ...termsChanged(before, after, t),
  ...indicatorsChanged(before.indicators, after.indicators, t),
]

function termsChanged(before: Edition, after: Edition, t: Translate): Difference[] {
  const scaleLabel = ({scale}: Edition) => t(`agreement.scale.${scale}`)
  const periodsLabel = ({periods}: Edition) => periods.map((months) => t('agreement.months', {months})).join(', ')
  const fields = [
    {label: t('agreement.field.scale'), before: scaleLabel(before), after: scaleLabel(after)},
    {label: t('agreement.field.periods'), before: periodsLabel(before), after: periodsLabel(after)},
  ].filter((field) => field.before !== field.after)
  return fields.length === 0 ? [] : [{kind: 'terms', name: '', fields}]
}

function indicatorsChanged(
  before: readonly IndicatorTable[],
  after: readonly IndicatorTable[],
  t: Translate,
): Difference[] {
  const byId = (rows: readonly IndicatorTable[]) =>
    new Map(rows.filter((row) => !isDropped(row)).map((row) => [row.id, row]))
  const was = byId(before)
  const is = byId(after)
  const dropped = [...was.values()].filter(({id}) => !is.has(id))
  return [
    ...[...is.values()].flatMap((row): Difference[] => {
      const old = was.get(row.id)
      const fields = compared
        .map(([label, say]) => ({label: t(label), before: old ? say(old, t) : '', after: say(row, t)}))
        .filter((field) => field.before !== field.after)
      return fields.length === 0 ? [] : [{kind: old ? 'changed' : 'added', name: old?.name ?? row.name, fields}]
    }),
    ...dropped.map(({name}): Difference => ({kind: 'dropped', name, fields: []})),
  ]
}
