import {confirmButton, type FieldDefinition, type FormState, formPage} from '#web'
import type {NamedAgreement} from '../agreement/agreement.store.ts'
import {field, placeOf} from '../agreement/agreement-form.page.ts'
import {formatValue, formatWeight, wholeWeight} from '../decimal.ts'
import type {Scale} from '../framework/framework.ts'
import type {PageReader} from '../reader.ts'
import type {IndicatorTable} from '../tables.ts'
import type {Draft} from './draft.actions.ts'
import {weighedVersion} from './indicator.actions.ts'
import {directions, targetNames, targetsOf, weightsTotal} from './indicator.ts'
import {levelPoints} from './score.ts'

const targetFields = (scale: Scale): FieldDefinition[] =>
  targetNames.slice(0, levelPoints[scale].length).map((name, at) =>
    field(name, 'text', {
      label: `agreement.target.${scale}.${at + 1}`,
      optional: true,
      width: 'figure',
    }),
  )

/** `row`: null for a new indicator. `owner`: the name of whoever answers for it now. */
export function indicatorFormPage(
  agreement: NamedAgreement,
  draft: Draft,
  {row, owner}: {row: IndicatorTable | null; owner: string | null},
  formState: FormState,
  reader: PageReader,
) {
  const {t} = reader
  const others = draft.indicators.filter((each) => each !== row)
  const left = Math.max(0, wholeWeight - weightsTotal(others))
  const fields = [
    field('name', 'textarea', {max: 2000, rows: 2}),
    field('weight', 'text', {width: 'short', help: 'agreement.field.weightHelp', max: 10}),
    field('measure', 'text', {width: 'medium', help: 'agreement.field.measureHelp', max: 255}),
    field('direction', 'radios', {
      help: 'agreement.field.targetsHelp',
      options: directions.map((value) => ({
        value,
        label: t(`agreement.direction.${value}`),
        help: t(`agreement.directionHelp.${value}`),
      })),
    }),
    ...targetFields(agreement.scale),
    field('dataSource', 'text', {optional: true, max: 2000}),
    field('evidence', 'textarea', {optional: true, max: 2000, rows: 2}),
    field('owner', 'text', {optional: true, help: 'agreement.field.ownerHelp', max: 255}),
  ]
  const form = row ? 'indicatorChange' : 'indicator'
  const place = placeOf(agreement, form, row ? `indicators/${row.id}` : 'indicators', reader)
  const page = formPage(
    row ? {...place, version: row.version} : place,
    fields,
    formState,
    t,
    valuesOf(row, left, owner),
  )
  return {...page, removal: row ? removalOf(place.action, row, reader) : null}
}

const removalOf = (path: string, {version}: IndicatorTable, {t}: PageReader) =>
  confirmButton(
    {
      action: `${path}/removal`,
      label: t('agreement.indicatorRemoval.title'),
      what: t('agreement.indicatorRemoval.lead'),
      danger: true,
      version,
    },
    t,
  )

function valuesOf(row: IndicatorTable | null, left: number, owner: string | null): FormState['values'] {
  if (!row) return {weight: left > 0 ? formatWeight(left) : '', direction: 'rising'}
  const targets = targetsOf(row)
  return {
    name: row.name,
    weight: formatWeight(row.weight),
    measure: row.measure,
    direction: row.direction,
    ...Object.fromEntries(
      targetNames.flatMap((name, at) => (at in targets ? [[name, formatValue(targets[at] ?? 0)]] : [])),
    ),
    dataSource: row.dataSource ?? '',
    evidence: row.evidence ?? '',
    owner: owner ?? '',
  }
}

/** A form for the weights of all indicators at once. */
export function weightsPage(agreement: NamedAgreement, {indicators}: Draft, formState: FormState, reader: PageReader) {
  const fields = indicators.map((row) => ({
    name: `weight-${row.id}`,
    kind: 'text' as const,
    label: 'agreement.weightOf',
    values: {number: String(row.number), name: row.name},
    width: 'short' as const,
    max: 10,
  }))
  const values = Object.fromEntries(indicators.map(({id, weight}) => [`weight-${id}`, formatWeight(weight)]))
  const place = {
    ...placeOf(agreement, 'weights', 'weights', reader),
    hidden: [{name: 'seen', value: weighedVersion(indicators)}],
  }
  return formPage(place, fields, formState, reader.t, values)
}
