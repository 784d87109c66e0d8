// Finds the form in which a user can resolve a compliance result of a permit application.
import type {RuleSubject} from '#core/rules'
import {roundFormPath} from '#modules/compliance'
import {counterRules, lawOf} from '../counter/law.ts'
import {explanationOccurrences, readRecordsBegin} from './explanations.ts'
import {delaysOf, requestOf} from './permission.store.ts'
import {delayCorrectionPath, requestPath} from './permission.ts'

const nextForms = {incomplete: 'papers', complete: 'decision', decided: 'telling', ended: 'correction'}

export const requestResolvingForm: RuleSubject['mend'] = async (id, _fact, {deps, ruleId, occurrence, isPast}) => {
  const {db, clock} = deps
  const request = await requestOf(db, id)
  const page = requestPath(id)
  if (!request || request.destroyedOn) return null
  if (ruleId === counterRules.permission) return `${page}/${isPast ? 'correction' : nextForms[request.state]}`
  if (ruleId !== counterRules.delay) return null
  const letterForm = roundFormPath(`${page}/delay`, occurrence)
  if (!isPast) return letterForm
  const occurrences = explanationOccurrences({
    request,
    delays: await delaysOf(db, [id]),
    law: await lawOf(deps, db),
    today: clock.today(),
    recordsBeginOn: await readRecordsBegin(deps, db, [request]),
  })
  const letterId = occurrences.find(({key}) => key === occurrence)?.act?.id
  return letterId ? delayCorrectionPath(id, letterId) : letterForm
}
