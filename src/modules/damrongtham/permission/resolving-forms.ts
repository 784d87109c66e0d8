// Finds the form on which a user can fix a permit application's breach of a compliance rule.
import type {RuleSubject} from '#core/rules'
import {addDutyRoundToPath} from '#modules/compliance'
import {loadServiceCounterDeadlines, serviceCounterRuleIds} from '../counter/law.ts'
import {listRequiredDelayExplanations, readPermitRecordsStartDate} from './explanations.ts'
import {listPermitDelays, permitRequestById} from './permission.store.ts'
import {permitDelayCorrectionPath, permitRequestPath} from './permission.ts'

const nextForms = {incomplete: 'papers', complete: 'decision', decided: 'telling', ended: 'correction'}

export const findFormToFixPermitBreach: RuleSubject['mend'] = async (id, _fact, {deps, ruleId, occurrence, isPast}) => {
  const {db, clock} = deps
  const request = await permitRequestById(db, id)
  const page = permitRequestPath(id)
  if (!request || request.destroyedOn) return null
  if (ruleId === serviceCounterRuleIds.permission) return `${page}/${isPast ? 'correction' : nextForms[request.state]}`
  if (ruleId !== serviceCounterRuleIds.delay) return null
  const letterForm = addDutyRoundToPath(`${page}/delay`, occurrence)
  if (!isPast) return letterForm
  const occurrences = listRequiredDelayExplanations({
    request,
    delays: await listPermitDelays(db, [id]),
    law: await loadServiceCounterDeadlines(deps, db),
    today: clock.today(),
    recordsBeginOn: await readPermitRecordsStartDate(deps, db, [request]),
  })
  const letterId = occurrences.find(({key}) => key === occurrence)?.act?.id
  return letterId ? permitDelayCorrectionPath(id, letterId) : letterForm
}
