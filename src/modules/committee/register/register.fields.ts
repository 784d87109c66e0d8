import {field, type Versioned} from '#web'

export const doneFields = {doneOn: field.date(), outcome: field.textarea(8000)}
export type DoneInput = Versioned<typeof doneFields>
