// An agency's own assessment: the components of ปค.4 and the rows of ปค.5.

import {type Ability, can} from '#core'
import type {Message} from '#lib'
import type {Day} from '#thai'
import {field, type Input} from '#web'
import {optionalText, problemAt} from '#web/fields'
import {assessmentSubject, components, eachComponent, progresses} from '../control.ts'
import type {AssessmentTable, RowTable} from '../tables.ts'

const longest = {component: 4000, cell: 2000}

/**
 * The fields of the internal control components. A draft may leave them empty, but submission requires them, so none is
 * labelled optional.
 */
export const componentFields = eachComponent(() =>
  field.parsedBy(field.textarea(longest.component, {rows: 5, help: true}), optionalText(longest.component)),
)

/** Builds the fields that report progress on last year's improvement. A row that had no improvement gets none. */
export const followUpFields = (earlier: string | null) => ({
  progress:
    earlier === null
      ? null
      : field.radios(progresses, 'control.progress', {help: 'control.help.earlier', values: {earlier}}),
  progressWords: earlier === null ? null : field.textarea(longest.cell, {rows: 3}),
})

export const rowFields = {
  progress: field.radios(progresses, 'control.progress', {optional: true}),
  progressWords: field.textarea(longest.cell, {optional: true}),
  process: field.textarea(longest.cell, {rows: 2}),
  risk: field.textarea(longest.cell, {rows: 3}),
  control: field.textarea(longest.cell, {rows: 3}),
  evaluation: field.textarea(longest.cell, {rows: 3, help: true}),
  remaining: field.textarea(longest.cell, {rows: 3, optional: true, help: true}),
  improvement: field.textarea(longest.cell, {rows: 3, optional: true}),
  owner: field.text(240, {optional: true}),
  dueOn: field.plannedDay({optional: true}),
}

export type RowInput = Input<typeof rowFields>

export function checkRow(input: Partial<RowInput>) {
  if (!input.remaining && !input.improvement) return []
  return (['remaining', 'improvement', 'owner', 'dueOn'] as const)
    .filter((name) => input[name] === null)
    .map((name) => problemAt(name, 'control.problem.improvementParts'))
}

/** An assessment and the agency's previous submitted assessment, each with its rows. */
export type Whole = {
  assessment: AssessmentTable
  rows: RowTable[]
  earlier: AssessmentTable | undefined
  /** The previous assessment's rows, plus the open improvements of agencies that were merged into this agency. */
  earlierRows: RowTable[]
}

export const uncopied = ({rows, earlierRows}: Whole): RowTable[] =>
  earlierRows.filter(({id}) => !rows.some(({earlierId}) => earlierId === id))

/** Lists what is still missing before an assessment can be submitted. */
export function gapsOf(whole: Whole): Message[] {
  const {assessment, rows} = whole
  const counts = {
    components: components.filter((name) => assessment[name] === null).length,
    rows: Number(rows.length === 0),
    unevaluated: rows.filter(({evaluation}) => evaluation === null).length,
    unfollowed: uncopied(whole).filter(({improvement}) => improvement !== null).length,
  }
  return Object.entries(counts).flatMap(([gap, number]) =>
    number > 0 ? [{key: `control.gap.${gap}`, values: {number}}] : [],
  )
}

export const isLate = ({state}: Pick<AssessmentTable, 'state'>, dueOn: Day, today: Day): boolean =>
  state !== 'submitted' && dueOn < today

/**
 * Whether the user may edit an assessment: as its agency, or as the secretary who enters it from the agency's letter.
 */
export const mayType = (ability: Ability, assessment: AssessmentTable): boolean =>
  can(ability, 'write', assessmentSubject, assessment) || can(ability, 'transcribe', assessmentSubject, assessment)
