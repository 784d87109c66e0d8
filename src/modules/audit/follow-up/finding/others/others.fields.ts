// The fields of a finding of another body, and of the reply to that body.

import {buildAcceptAttribute} from '#lib/file-kinds'
import {recurringDutyRoundField} from '#modules/compliance'
import type {Day} from '#thai'
import {field, type Input, type VersionedInput} from '#web'
import {buildFieldError, optionalCheckboxValuesSchema, requiredText} from '#web/fields'
import {findingCategoryField} from '../finding.fields.ts'
import {externalFindingSources} from './others.ts'

type Source = (typeof externalFindingSources)[number] | 'own'

const sourceField = (sources: readonly Source[]) =>
  field.select(sources, 'followUp.source', {label: 'followUp.otherForm.source'})

/**
 * A variant of the 'reported by' field whose only choice is the audit unit itself. It is used for the unit's own
 * findings from before it kept records in Mukda.
 */
export const legacyFindingSourceField = sourceField(['own'])

/** The fields about the letter that reported the finding. `issuedOn` is the letter's date. */
const letterFields = {
  source: sourceField(externalFindingSources),
  sourceLetter: field.text(120, {label: 'followUp.otherForm.letter'}),
  issuedOn: field.actDay({label: 'followUp.otherForm.issuedOn'}),
  receivedOn: field.actDay({optional: true}),
  replyDueOn: field.plannedDay({help: 'others.replyDueHelp', optional: true}),
}

const partFields = {
  agencyId: field.reference({label: 'audit.agency'}),
  auditableId: field.reference({help: 'others.subjectHelp', optional: true}),
  title: field.text(240, {label: 'followUp.column.title'}),
  conditionFound: field.prose(8000),
  criteria: field.prose(8000, {optional: true}),
  cause: field.prose(8000, {optional: true}),
  effect: field.prose(8000, {optional: true}),
  recommendation: field.prose(8000),
  severity: field.custom({kind: 'select', label: 'followUp.severityLabel'}, requiredText(60)),
  category: findingCategoryField,
  owner: field.text(240, {label: 'auditee.finding.owner', optional: true}),
  dueOn: field.plannedDay({label: 'followUp.column.dueOn'}),
  damage: field.money({zero: true}, {label: 'auditee.finding.damage', help: 'others.damageHelp', optional: true}),
  toReturn: field.money({zero: true}, {label: 'auditee.finding.toReturn', optional: true}),
}

const scanField = (label: string) => field.files({label, help: 'others.scanHelp', accept: buildAcceptAttribute()})

export const externalFindingFields = {...letterFields, files: scanField('others.scan'), ...partFields}
export type ExternalFindingInput = Omit<Input<typeof letterFields & typeof partFields>, 'category'> & {
  category?: string | null | undefined
}

export const externalFindingCorrectionFields = {
  ...letterFields,
  ...partFields,
  reason: field.textarea(2000, {label: 'followUp.otherForm.reason'}),
}
export type ExternalFindingCorrection = VersionedInput<typeof externalFindingCorrectionFields>

export const validateExternalFindingDates = ({issuedOn = '', ...days}: Partial<ExternalFindingInput>) =>
  (['dueOn', 'receivedOn', 'replyDueOn'] as const)
    .filter((name) => (days[name] ?? issuedOn) < issuedOn)
    .map((name) =>
      buildFieldError(name, name === 'dueOn' ? 'followUp.problem.dueBeforeIssue' : 'others.problem.beforeLetter'),
    )

/**
 * The fields of a reply to another body. `also` selects other findings of the same letter that the reply covers.
 * `nextDueOn` is when a further reply is due.
 */
export const externalAuditorReplyFields = {
  letter: field.text(120, {label: 'finding.field.replyLetter', width: 'medium'}),
  sentOn: field.actDay({label: 'finding.field.replySentOn'}),
  roundCountsFrom: recurringDutyRoundField,
  also: field.custom({kind: 'checkboxes', label: 'others.reply.also', optional: true}, optionalCheckboxValuesSchema()),
  words: field.textarea(4000, {label: 'others.reply.words', optional: true, rows: 3}),
  nextDueOn: field.plannedDay({label: 'others.reply.nextDueOn', help: 'others.reply.nextHelp', optional: true}),
  files: scanField('others.reply.files'),
}
export type ExternalAuditorReplyInput = Omit<
  VersionedInput<typeof externalAuditorReplyFields>,
  'files' | 'roundCountsFrom'
> & {
  roundCountsFrom?: Day | null
}
