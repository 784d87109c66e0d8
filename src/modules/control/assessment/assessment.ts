// An agency's self-assessment of internal control. Form ปค.4 evaluates the five components of internal control, and
// form ปค.5 lists the risks with their controls.

import {type Ability, can} from '#core'
import type {Message} from '#lib'
import type {Day} from '#thai'
import {field, type Input} from '#web'
import {buildFieldError, optionalText} from '#web/fields'
import {
  assessmentSubject,
  controlComponentsWithConclusion,
  improvementProgressStatuses,
  mapControlComponents,
} from '../control.ts'
import type {AssessmentTable, ControlRowTable} from '../tables.ts'

const maxLengths = {component: 4000, cell: 2000}

/**
 * The fields of the internal control components. A draft may leave them empty, but submission requires them, so none is
 * labelled optional.
 */
export const componentFields = mapControlComponents(() =>
  field.withSchema(field.textarea(maxLengths.component, {rows: 5, help: true}), optionalText(maxLengths.component)),
)

/**
 * Builds the form fields for reporting progress on the control improvement that was planned last year. `earlier` is
 * that improvement's text. If it is null, the fields are left out.
 */
export const buildImprovementProgressFields = (earlier: string | null) => ({
  progress:
    earlier === null
      ? null
      : field.radios(improvementProgressStatuses, 'control.progress', {
          help: 'control.help.earlier',
          values: {earlier},
        }),
  progressWords: earlier === null ? null : field.textarea(maxLengths.cell, {rows: 3}),
})

export const assessmentRowFields = {
  progress: field.radios(improvementProgressStatuses, 'control.progress', {optional: true}),
  progressWords: field.textarea(maxLengths.cell, {optional: true}),
  process: field.textarea(maxLengths.cell, {rows: 2}),
  risk: field.textarea(maxLengths.cell, {rows: 3}),
  control: field.textarea(maxLengths.cell, {rows: 3}),
  evaluation: field.textarea(maxLengths.cell, {rows: 3, help: true}),
  remaining: field.textarea(maxLengths.cell, {rows: 3, optional: true, help: true}),
  improvement: field.textarea(maxLengths.cell, {rows: 3, optional: true}),
  owner: field.text(240, {optional: true}),
  dueOn: field.plannedDay({optional: true}),
}

export type AssessmentRowInput = Input<typeof assessmentRowFields>

export function validateAssessmentRow(input: Partial<AssessmentRowInput>) {
  if (!input.remaining && !input.improvement) return []
  return (['remaining', 'improvement', 'owner', 'dueOn'] as const)
    .filter((name) => input[name] === null)
    .map((name) => buildFieldError(name, 'control.problem.improvementParts'))
}

/** An assessment and the agency's previous submitted assessment, each with its rows. */
export type AssessmentWithPrevious = {
  assessment: AssessmentTable
  rows: ControlRowTable[]
  earlier: AssessmentTable | undefined
  /** The previous assessment's rows, plus the open improvements of agencies that were merged into this agency. */
  earlierRows: ControlRowTable[]
  /** The IDs of the rows whose finding was withdrawn, and that nobody has chosen to keep. */
  withdrawnIds: string[]
}

export const listRowsNotCopiedFromLastYear = ({rows, earlierRows}: AssessmentWithPrevious): ControlRowTable[] =>
  earlierRows.filter(({id}) => !rows.some(({earlierId}) => earlierId === id))

/** Lists what is still missing before an assessment can be submitted. */
export function listAssessmentGaps(whole: AssessmentWithPrevious): Message[] {
  const {assessment, rows} = whole
  const counts = {
    components: controlComponentsWithConclusion.filter((name) => assessment[name] === null).length,
    rows: Number(rows.length === 0),
    unevaluated: rows.filter(({evaluation}) => evaluation === null).length,
    withdrawn: whole.withdrawnIds.length,
    unfollowed: listRowsNotCopiedFromLastYear(whole).filter(({improvement}) => improvement !== null).length,
  }
  return Object.entries(counts).flatMap(([gap, number]) =>
    number > 0 ? [{key: `control.gap.${gap}`, values: {number}}] : [],
  )
}

export const isAssessmentOverdue = ({state}: Pick<AssessmentTable, 'state'>, dueOn: Day, today: Day): boolean =>
  state !== 'submitted' && dueOn < today

/**
 * Whether the user may edit an assessment: as its agency, or as the secretary who enters it from the agency's letter.
 */
export const canEditControlAssessment = (ability: Ability, assessment: AssessmentTable): boolean =>
  can(ability, 'write', assessmentSubject, assessment) || can(ability, 'transcribe', assessmentSubject, assessment)
