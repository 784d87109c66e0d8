import type {Translate} from '#core'
import {field} from '#web'
import {optionalText} from '#web/fields'
import type {ApprovalRouteTemplate} from './approval-request.ts'
import {decisionPath} from './decision.ts'

export const submissionDateField = field.actDay({
  label: 'decision.date.field',
  help: 'decision.date.help',
  optional: true,
})

/**
 * Builds the shared part of a form that submits a record for approval: the route, the date and a note to the approvers.
 * The form's `run` must return the request's id. `labels` is the message prefix for `route` and `note`.
 */
export function buildSubmitForApprovalForm(
  routes: readonly ApprovalRouteTemplate[],
  labels: string,
  note: {help?: string; rows?: number} = {},
) {
  const options = (t: Translate) => routes.map(({id, label}) => ({value: id, label: t(label)}))
  return {
    fields: {
      route: field.custom({kind: 'radios', label: `${labels}.route`, options}, optionalText(60)),
      proposedOn: submissionDateField,
      note: field.textarea(2000, {label: `${labels}.note`, optional: true, ...note}),
    },
    values: () => ({route: routes[0]?.id}),
    redirect: decisionPath,
  }
}
