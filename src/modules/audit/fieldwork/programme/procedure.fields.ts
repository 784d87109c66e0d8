// The fields of a procedure, in a programme as well as in the library.
import {field, type VersionedInput} from '#web'

const textFields = (populationHelp: string) => ({
  subject: field.text(240, {help: 'programme.field.subjectHelp'}),
  purpose: field.textarea(2000, {rows: 2}),
  what: field.textarea(8000, {help: 'programme.field.whatHelp', rows: 6}),
  population: field.textarea(2000, {help: populationHelp, optional: true, rows: 2}),
  sample: field.textarea(2000, {help: 'programme.field.sampleHelp', optional: true, rows: 2}),
})

export const procedureTemplateFields = textFields('programme.field.populationKindHelp')
export type ProcedureTemplateInput = VersionedInput<typeof procedureTemplateFields>

export const procedureFields = {
  ...textFields('programme.field.populationHelp'),
  officialId: field.reference({
    help: 'programme.field.officialHelp',
    optional: true,
    neededWhen: 'stage.needed.programme',
    blank: 'programme.field.nobody',
  }),
  dueOn: field.plannedDay({optional: true}),
}
export type ProcedureInput = VersionedInput<typeof procedureFields>
