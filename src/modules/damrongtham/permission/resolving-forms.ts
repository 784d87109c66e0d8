// The forms that resolve the results of a request for a permission.
import type {RuleSubject} from '#core/rules'
import {counterRules} from '../counter/law.ts'
import {delaysOf, requestOf} from './permission.store.ts'
import {delayCorrectionPath, requestPath} from './permission.ts'

const nextForms = {incomplete: 'papers', complete: 'decision', decided: 'telling', ended: 'correction'}

export const requestResolvingForm: RuleSubject['mend'] = async (
  id,
  _fact,
  {deps: {db}, ruleId, occurrence, isPast},
) => {
  const request = await requestOf(db, id)
  const page = requestPath(id)
  if (!request || request.destroyedOn) return page
  if (ruleId === counterRules.permission) return `${page}/${isPast ? 'correction' : nextForms[request.state]}`
  if (ruleId !== counterRules.delay) return page
  // The letters answer the numbered occurrences in order.
  const letters = isPast ? await delaysOf(db, [id]) : []
  const letter = letters.filter(({explainedOn}) => explainedOn >= (request.dueOn ?? ''))[Number(occurrence) - 1]
  return letter ? delayCorrectionPath(id, letter.id) : `${page}/delay`
}
