import {z} from 'zod'
import type {Problem} from '#lib'
import {buildAcceptAttribute} from '#lib/file-kinds'
import {field, type VersionedInput} from '#web'
import {buildFieldError} from '#web/fields'

export const filesField = (label: string) =>
  field.files({label, help: 'auditee.delivery.filesHelp', accept: buildAcceptAttribute()})

export const responseFields = {
  stance: field.radios(['agree', 'in-part', 'disagree'], 'auditee.stance', {label: 'auditee.responseForm.stance'}),
  reasons: field.prose(8000, {
    label: 'auditee.responseForm.reasons',
    neededWhen: 'auditee.responseForm.reasonsHelp',
    optional: true,
  }),
  action: field.prose(8000, {
    label: 'auditee.responseForm.action',
    neededWhen: 'auditee.responseForm.actionHelp',
    optional: true,
  }),
  owner: field.text(240, {
    label: 'auditee.responseForm.owner',
    neededWhen: 'auditee.responseForm.actionHelp',
    optional: true,
  }),
  actionDueOn: field.plannedDay({
    label: 'auditee.responseForm.actionDueOn',
    neededWhen: 'auditee.responseForm.actionHelp',
    optional: true,
  }),
  files: filesField('answer.files'),
  /** A checkbox that lets the agency's head confirm the response while entering it, instead of in a separate step. */
  confirm: field.checkbox({
    label: 'auditee.responseForm.confirm',
    help: 'auditee.responseForm.confirmHelp',
    optional: true,
  }),
  /** The version of the finding that the user saw when responding. */
  edition: field.hidden(z.coerce.number().int().min(1).optional().catch(undefined)),
}

/** What a letter says about the remedy. Nothing is proposed or required, because the report attributes it to the agency. */
export const letterRemedyFields = {
  owner: field.text(240, {label: 'auditee.responseForm.owner', help: 'auditee.responseForm.ifStated', optional: true}),
  actionDueOn: field.plannedDay({
    label: 'auditee.responseForm.actionDueOn',
    help: 'auditee.responseForm.ifStated',
    optional: true,
  }),
}

export const validateLetterResponse = (input: Partial<ResponseInput>): Problem[] =>
  validateFindingResponse(input).filter((problem) => !(problem.field in letterRemedyFields))

export type ResponseInput = Omit<VersionedInput<typeof responseFields>, 'files' | 'edition'> & {
  edition?: number | undefined
}

export function validateFindingResponse({
  stance,
  reasons,
  action,
  owner,
  actionDueOn,
}: Partial<ResponseInput>): Problem[] {
  if (stance === undefined) return []
  const acts = stance !== 'disagree'
  return [
    ...(stance !== 'agree' && reasons === null ? [buildFieldError('reasons', 'auditee.problem.reasonsNeeded')] : []),
    ...(acts && action === null ? [buildFieldError('action', 'auditee.problem.actionNeeded')] : []),
    ...(acts && owner === null ? [buildFieldError('owner', 'auditee.problem.ownerNeeded')] : []),
    ...(acts && actionDueOn === null ? [buildFieldError('actionDueOn', 'auditee.problem.dayNeeded')] : []),
  ]
}
