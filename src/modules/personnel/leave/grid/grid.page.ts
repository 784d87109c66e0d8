import type {Translate} from '#core'
import type {Problem} from '#lib'
import {buildFormWidgets, type Ctx, type FieldDefinition, formModel, rowField} from '#web'
import {leaveKinds} from '../leave.ts'
import {gridColumns, gridFields, listRowKeys, maxGridRows, readCellText, rowDetailFields} from './grid.fields.ts'
import type {CheckedGrid, LeaveGridRow} from './grid.ts'

/** The key of the empty row from which `grid.page.js` makes further rows. */
const templateKey = '__row__'

const inRow = (key: string, definition: FieldDefinition, t: Translate): FieldDefinition => ({
  ...definition,
  name: rowField(definition.name, key),
  label: 'leaveGrid.cell',
  values: {label: t(definition.label), row: key},
})

/** Lists the further fields that apply to a row's type of leave, or have an error. */
function listDetails(row: LeaveGridRow | undefined, t: Translate): FieldDefinition[] {
  if (!row) return []
  const applying = rowDetailFields.filter(
    ([name, {widget}]) =>
      row.problems.some(({field}) => field === name) ||
      ((widget.shownIf?.is.includes(row.input.kind ?? '') ?? true) && (name !== 'returnedFrom' || row.hasReturned)),
  )
  return buildFormWidgets(Object.fromEntries(applying), 'leave', t).visible.map(({shownIf: _, ...widget}) => widget)
}

/** Builds the grid, with what was typed, each row's figures and the errors at their cells. */
export function buildLeaveGrid(
  {rows, headingKeys}: CheckedGrid,
  body: Ctx['state']['body'],
  problems: Problem[],
  t: Translate,
) {
  const {decidedOn, decidedByName} = gridFields
  const shared = buildFormWidgets({decidedOn, decidedByName}, 'leaveGrid', t).visible
  const kinds = leaveKinds.map((kind) => t(`leave.kind.${kind}`))
  const shown = [...listRowKeys(body), templateKey].map((key) => {
    const row = rows.find((each) => each.key === key)
    const suggestions: Record<string, string[]> = {name: row?.suggestions ?? [], kind: kinds}
    const cells = Object.entries(gridColumns).map(([name, label], at) =>
      inRow(
        key,
        {name, label, kind: 'text', autocomplete: 'off', optional: at > 2, suggestions: suggestions[name] ?? []},
        t,
      ),
    )
    return {key, row, cells, details: listDetails(row, t).map((each) => inRow(key, each, t))}
  })
  const fields = [...shared, ...shown.flatMap(({cells, details}) => [...cells, ...details])]
  const form = formModel({fields, submission: null}, body, problems, t)
  const modelsOf = (definitions: FieldDefinition[]) => definitions.map(({name}) => form.fields[name]!)
  const models = shown.map(({key, row, cells, details}) => {
    const placeholders = row && {
      [rowField('decidedOn', key)]: readCellText(body, 'decidedOn'),
      [rowField('decidedByName', key)]: row.proposed ?? readCellText(body, 'decidedByName'),
    }
    return {
      key,
      isCounted: row?.isCounted ?? false,
      cells: modelsOf(cells).map((cell) => ({...cell, placeholder: placeholders?.[cell.name] ?? null})),
      proposed: row?.proposed ?? '',
      summary: headingKeys.includes(key) ? t('leaveGrid.heading') : (row?.summary.join(' · ') ?? ''),
      warnings: row?.warnings ?? [],
      details: modelsOf(details),
      hasDetailError: modelsOf(details).some(({error}) => error),
    }
  })
  return {
    form,
    grid: {
      shared: modelsOf(shared),
      head: Object.values(gridColumns).map((label) => t(label)),
      rows: models.slice(0, -1),
      template: models.at(-1),
      maxRows: maxGridRows,
    },
  }
}
