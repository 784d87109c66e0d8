import {field, type Input, type Versioned} from '#web'

const assessor = field.text(300, {help: 'unitAssessor.field.assessorHelp'})
const reason = field.textarea(2000, {rows: 2})

export const unitAssessorFields = {unitId: field.reference(), assessor, fromDay: field.date(), reason}
export type UnitAssessorInput = Input<typeof unitAssessorFields>

export const endFields = {toDay: field.date(), reason}
export type AssessorEnd = Input<typeof endFields>

/** Names another assessor for one share. */
export const assignmentFields = {assessor, reason}
export type Assignment = Versioned<typeof assignmentFields>
