import {field, type Versioned} from '#web'

const key = 'cycle.stepForm'

export const stepFields = {
  name: field.text(240, {label: `${key}.name`}),
  dueOn: field.date({label: `${key}.dueOn`}),
  ownerId: field.reference({label: `${key}.owner`, optional: true}),
  documents: field.textarea(4000, {label: `${key}.documents`, help: `${key}.documentsHelp`, optional: true}),
  doneOn: field.actDay({label: `${key}.doneOn`, optional: true}),
  reference: field.text(240, {label: `${key}.reference`, optional: true}),
  note: field.textarea(4000, {label: `${key}.note`, optional: true}),
}
export type StepText = Versioned<typeof stepFields>
