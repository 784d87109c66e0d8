import type {Translate} from '#core'
import {acceptedFiles} from '#lib/file-kinds'
import {type Fields, field, rowField} from '#web'
import {rollUps} from '../cascade/roll-up.ts'
import {formatValue} from '../decimal.ts'
import {typedFigures} from '../indicator/figures.ts'
import {fractionFields, resultFields} from '../indicator/indicator.fields.ts'
import {fractionOf} from '../indicator/measurement.ts'
import {type GridRow, isBound, type TypedRow} from './grid.ts'

/** Without a row: every field that a row can have, for the description that programs read. */
function cellsOf(row: GridRow | undefined): Fields {
  const fraction = row ? fractionOf(row.indicator) : {numerator: '', denominator: ''}
  const {value, note} = resultFields(row?.indicator)
  const options = (t: Translate) =>
    (row?.offer ? [row.offer] : []).map(({rollUp, value}) => ({
      value: rollUp,
      label: `${t(`agreement.rollUp.${rollUp}`)} ${formatValue(value ?? 0)}`,
    }))
  const blank = row && isBound(row) ? null : 'agreement.grid.typed'
  const rollUp = field.select(rollUps, 'agreement.rollUp', {optional: true, blank, options})
  const cells = {
    // a choice that was offered stays readable, so that whoever sends it is told if it has gone
    ...(!row || (row.carriers.length > 0 && row.indicator.direction !== 'yes-no') ? {rollUp} : {}),
    ...(fraction && fractionFields(fraction)),
    value: value.widget.kind === 'radios' ? field.custom({...value.widget, kind: 'select'}, value.schema) : value,
    note: field.parsedBy(field.textarea(8000, {optional: true, rows: 1}), note.schema),
    notDue: field.checkbox(),
    evidence: field.files({accept: acceptedFiles()}),
  }
  // the summary of errors has only a field's label to say which row it is in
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

export const gridRows = (rows: readonly GridRow[]) =>
  field.rows({
    keys: rows.map(({indicator}) => indicator.id),
    fieldsOf: (id) => cellsOf(rows.find(({indicator}) => indicator.id === id)),
  }) as field.Field<TypedRow[]>

/** A result that was taken from lower agreements shows how, and no figures of its own, for as long as it is offered. */
export const gridValues = (rows: readonly GridRow[]) =>
  Object.fromEntries(
    rows.flatMap(({indicator, result, offer}) => {
      const rollUp = (indicator.rollUp ?? result?.rollUp) && offer?.rollUp
      const figures = typedFigures(indicator, rollUp || !result ? undefined : result)
      const cells = {rollUp, ...figures, note: result?.note, notDue: !rollUp && result?.score === null}
      return Object.entries(cells).map(([part, value]) => [rowField(part, indicator.id), value])
    }),
  )
