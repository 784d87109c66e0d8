// The fields of a working paper.

import {field, type VersionedInput} from '#web'
import type {WorkingPaperTable} from './tables.ts'
import {workingPaperReferenceSchema, workingPaperSelfReviewChecklist} from './working-paper.ts'

const longText = (
  part: string,
  max: number,
  rows: number,
  needed: {neededWhen?: string} = {neededWhen: 'stage.needed.signature'},
) => field.prose(max, {label: `paper.${part}`, help: `paper.help.${part}`, optional: true, ...needed, rows})

export const workingPaperFields = {
  reference: field.custom(
    {kind: 'text', label: 'paper.reference', help: 'paper.referenceHelp', max: 12, width: 'short'},
    workingPaperReferenceSchema,
  ),
  title: field.text(240, {label: 'paper.titleField'}),
  procedureId: field.reference({
    label: 'paper.procedure',
    optional: true,
    neededWhen: 'stage.needed.procedure',
    blank: 'paper.noProcedure',
  }),
  purpose: longText('purpose', 8000, 3),
  source: longText('source', 8000, 3, {neededWhen: 'stage.needed.source'}),
  workDone: longText('workDone', 40_000, 10),
  result: longText('result', 40_000, 10),
  conclusion: longText('conclusion', 8000, 4, {}),
}
export type WorkingPaperInput = VersionedInput<typeof workingPaperFields> &
  Partial<Pick<WorkingPaperTable, 'agencyResults'>>

export const selfReviewChecklistField = field.checkboxes(workingPaperSelfReviewChecklist, 'paper.check', {
  label: 'paper.checklist',
  help: 'paper.checklistHelp',
})
