// The fields of a working paper.
import {field, type VersionedInput} from '#web'
import {workingPaperReferenceSchema} from './working-paper.ts'

const longText = (part: string, max: number, rows: number) =>
  field.prose(max, {label: `paper.${part}`, help: true, optional: true, neededWhen: 'stage.needed.signature', rows})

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
  source: longText('source', 8000, 3),
  workDone: longText('workDone', 40_000, 10),
  result: longText('result', 40_000, 10),
  conclusion: longText('conclusion', 8000, 4),
}
export type WorkingPaperInput = VersionedInput<typeof workingPaperFields>
