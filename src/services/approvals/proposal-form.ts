import type {Translate} from '#core'
import {field} from '#web'
import {optionalText} from '#web/fields'
import {decisionPath} from './decision.ts'
import type {RouteTemplate} from './paper.ts'

export const proposedOnField = field.actDay({label: 'decision.date.field', help: 'decision.date.help', optional: true})

/**
 * The part of a form that sends a record up for approval: its route, its date, and a note to those who decide. Its `run`
 * returns the id of the request. The labels are the messages `route` and `note` under `labels`.
 */
export function proposalFor(
  routes: readonly RouteTemplate[],
  labels: string,
  note: {help?: string; rows?: number} = {},
) {
  const options = (t: Translate) => routes.map(({id, label}) => ({value: id, label: t(label)}))
  return {
    fields: {
      route: field.custom({kind: 'radios', label: `${labels}.route`, options}, optionalText(60)),
      proposedOn: proposedOnField,
      note: field.textarea(2000, {label: `${labels}.note`, optional: true, ...note}),
    },
    values: () => ({route: routes[0]?.id}),
    redirect: decisionPath,
  }
}
