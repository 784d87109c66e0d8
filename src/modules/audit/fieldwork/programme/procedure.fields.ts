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
    blank: 'programme.field.nobody',
  }),
  dueOn: field.plannedDay({optional: true, help: 'programme.field.dueOnHelp'}),
}
export type ProcedureInput = VersionedInput<typeof procedureFields>

/** Further procedures that are added together with the first, and share its subject, purpose, auditor and due date. */
export const furtherProceduresField = field.rows({
  keys: ['2', '3', '4', '5'],
  fieldsOf: (number) => ({
    what: field.textarea(8000, {
      label: 'programme.field.further',
      values: {number},
      ...(number === '2' && {help: 'programme.field.furtherHelp'}),
      optional: true,
      rows: 2,
    }),
  }),
})
