import type {Problem} from '#lib'
import {field, type Input, rowField} from '#web'
import {buildFieldError, optionalText} from '#web/fields'
import {validateFindingAmounts} from '../../../follow-up/finding/finding.fields.ts'
import {
  buildAgencyAmountFields,
  commonFindingFields,
} from '../../../follow-up/finding/multi-agency/multi-agency.fields.ts'
import {shortenAgencyName} from '../../agency/engagement-agency.ts'
import {agencyOutcomes} from '../../paper/agency-results.ts'
import {attachAndSignFields} from '../../paper/paper-sign-off.actions.ts'
import {workingPaperFields} from '../../paper/working-paper.fields.ts'
import {missingWorkingPaperParts, proposeTextsFromProcedure} from '../../paper/working-paper.ts'
import {differs} from '../results.routes.ts'
import {sharedEvidenceFields, withSharedFiles} from '../shared-evidence.ts'
import {getRecordForFormRow, repeatFieldsPerRecord} from '../stage-form.ts'
import type {GridRow, ResultsGrid} from './grid.ts'

const {purpose, source, workDone, conclusion} = workingPaperFields
export const paperTextFields = {purpose, source, workDone, conclusion}
const {papers: _cited, ...shared} = commonFindingFields

const labelled = Object.fromEntries(
  Object.entries(shared).map(([name, {widget, schema}]) => [
    name,
    {widget: {label: `finding.field.${name}`, ...widget, ...(widget.rows && {rows: 2})}, schema},
  ]),
) as typeof shared

const forFinding = {optional: true, neededWhen: 'stage.needed.finding'} as const
export const rowFindingFields = {
  ...labelled,
  title: field.text(240, {label: 'finding.field.title', ...forFinding}),
  severity: field.custom({...shared.severity.widget, ...forFinding}, optionalText(60)),
  conditionFound: field.prose(8000, {
    label: 'finding.field.conditionFound',
    help: 'resultsGrid.help.condition',
    optional: true,
    rows: 2,
  }),
}

const rowFields = {
  result: field.prose(8000, {label: 'resultsGrid.field.result', optional: true, rows: 2}),
  files: attachAndSignFields.files,
  ...paperTextFields,
  ...rowFindingFields,
}

const buildCells = (rows: readonly GridRow[]) => {
  const cells = new Map(
    rows.flatMap(({number, cells}) => cells.map((it) => [it.id, `${number}. ${shortenAgencyName(it.agencyName)}`])),
  )
  return field.rows({
    keys: [...cells.keys()],
    fieldsOf(key) {
      const agency = cells.get(key) ?? ''
      const labelOf = (label: string) =>
        ({label: 'commonFinding.ofAgency', values: {label, agency}, optional: true}) as const
      return {
        outcome: field.select(agencyOutcomes, 'agencyResult.outcome', {
          ...labelOf('resultsGrid.field.outcome'),
          blank: 'resultsGrid.blank',
        }),
        note: field.prose(8000, {...labelOf('resultsGrid.field.note'), rows: 2}),
        ...buildAgencyAmountFields(agency),
      }
    },
  })
}

export const gridFields = {
  cells: buildCells([]),
  othersPassed: field.checkbox({label: 'resultsGrid.field.othersPassed', help: 'resultsGrid.help.othersPassed'}),
  rows: repeatFieldsPerRecord(rowFields),
  ...sharedEvidenceFields,
  proposedDueOn: field.hidden(optionalText(10)),
  sign: field.checkbox({label: 'stage.sign.papers', help: 'stage.sign.paperHelp'}),
}

export const adaptGridFields = ({rows}: ResultsGrid) => ({
  cells: buildCells(rows),
  rows: repeatFieldsPerRecord(rowFields, rows),
})

export type GridInput = Input<typeof gridFields>

/** Joins each row of the grid with what was typed for it and for its cells. `ofFinding` has the values proposed for a finding. */
export function readTypedRows(grid: ResultsGrid, input: Partial<GridInput>, ofFinding: object) {
  const typedCells = new Map(input.cells?.map((cell) => [cell.key, cell]))
  return withSharedFiles(input).map((typed) => {
    const row = getRecordForFormRow(grid.rows, typed.key)
    const cells = row.cells.map((cell) => {
      const {outcome = null, note: typedNote = null, key: _, ...amounts} = typedCells.get(cell.id) ?? {}
      // The description of a failure goes with the failure, unless it was reworded.
      const isOutdated = cell.result?.outcome === 'failed' && outcome !== 'failed' && typedNote === cell.result.note
      const note = isOutdated ? null : typedNote
      const hasAmounts = Object.values(amounts).some((amount) => amount !== null)
      return {
        ...cell,
        outcome: outcome ?? (input.othersPassed && !note && !hasAmounts ? ('passed' as const) : null),
        note,
        amounts,
        hasAmounts,
      }
    })
    const proposed = {...proposeTextsFromProcedure(row), title: null, ...ofFinding}
    const hasTyped = (fields: object) =>
      Object.keys(fields).some((name) => differs(Reflect.get(typed, name), proposed, name))
    const hasNewFinding = row.groups.length === 0 && (hasTyped(rowFindingFields) || cells.some((it) => it.hasAmounts))
    const isStarted =
      Boolean(row.paper) || hasNewFinding || hasTyped(rowFields) || cells.some((it) => it.outcome || it.note)
    return {row, typed, cells, hasNewFinding, isStarted}
  })
}

export type TypedGridRow = ReturnType<typeof readTypedRows>[number]

export function validateGridRow(
  {row, typed, cells, hasNewFinding, isStarted}: TypedGridRow,
  sign: boolean,
  hasEvidence: boolean,
): Problem[] {
  const at = (key: string, name: string, message: string, values = {}) =>
    buildFieldError(rowField(name, key), message, values)
  const toSign =
    sign && isStarted ? missingWorkingPaperParts({...typed, result: ''}, hasEvidence || typed.files.length > 0) : []
  const isUnmarked = hasNewFinding && !cells.some(({outcome}) => outcome === 'failed')
  return [
    ...toSign.map((name) => at(row.id, name, 'stage.problem.neededToSign', {label: `paper.${name}`})),
    ...(['title', 'severity'] as const).flatMap((name) =>
      hasNewFinding && typed[name] === null ? at(row.id, name, 'stage.problem.neededForFinding') : [],
    ),
    ...(isUnmarked ? [at(row.id, 'title', 'resultsGrid.problem.noneFailed')] : []),
    ...cells.flatMap(({id, outcome, note, amounts, hasAmounts, finding}) => [
      ...(!outcome && (note || (sign && isStarted)) ? [at(id, 'outcome', 'resultsGrid.problem.outcome')] : []),
      ...(hasAmounts && outcome !== 'failed' && !finding ? [at(id, 'outcome', 'resultsGrid.problem.amounts')] : []),
      ...validateFindingAmounts(amounts).map((problem) => ({...problem, field: rowField(problem.field, id)})),
    ]),
  ]
}

/** Lists the cells whose finding is withdrawn, because they are no longer marked as failed. */
export const listClearedCells = ({cells}: TypedGridRow) =>
  cells.filter(
    ({finding, result, outcome}) => finding?.state === 'draft' && result?.outcome === 'failed' && outcome !== 'failed',
  )
