// Finds the form in which a user can fix a breach of a compliance rule about an auditor or about the audit unit's
// independence.
import {type Action, can} from '#core'
import type {FormToFixBreach, FormToFixBreachContext} from '#core/rules'
import {findDutyCompletionForYear} from '#modules/compliance'
import {fiscalYearEnd, fiscalYearOf} from '#thai'
import {addFiscalYearToPath} from '../../yearly-act.ts'
import {
  listAuditorAcknowledgements,
  listAuditorDuties,
  listAuditorTrainings,
  listIndependenceConfirmationDates,
} from './auditor.store.ts'
import {
  auditorPath,
  auditorTrainingHoursRuleId,
  ethicsAcknowledgementRuleId,
  independenceConfirmationPath,
  isDutyActiveOn,
} from './auditor.ts'

export async function findFormToFixAuditorBreach(
  id: string,
  fact: string,
  context: FormToFixBreachContext,
): Promise<FormToFixBreach> {
  const {deps, caller, ruleId, unitId, occurrence, isPast} = context
  const today = deps.clock.today()
  const path = auditorPath(id)
  const year = Number(occurrence) || fiscalYearOf(today)
  const may = (action: Action<'Auditor'>) => can(caller.ability, action, 'Auditor', {id, unitId})
  if (ruleId === ethicsAcknowledgementRuleId || fact === 'ethicsAcknowledgedOn') {
    const rows = await listAuditorAcknowledgements(deps.db, id)
    const late = isPast && findDutyCompletionForYear(rows, year)
    const href = late ? `${path}/acknowledgement/${late.id}/edit` : addFiscalYearToPath(`${path}/acknowledgement`, year)
    return {href, isAllowed: rows.length > 0 && may('acknowledge'), role: 'auditor'}
  }
  if (ruleId === auditorTrainingHoursRuleId || fact === 'trainingHoursThisFiscalYear') {
    const rows = await listAuditorTrainings(deps.db, id)
    const late = isPast && rows.find(({day, forYear}) => forYear === year && day !== null && day > fiscalYearEnd(year))
    const href = late ? `${path}/trainings/${late.id}/edit` : addFiscalYearToPath(`${path}/trainings/new`, year)
    return {href, isAllowed: rows.length > 0 && may('train')}
  }
  const duty = (await listAuditorDuties(deps.db, id)).find((each) =>
    occurrence
      ? each.id === occurrence
      : isDutyActiveOn(each, today) && (each.kind === 'committee') === (fact === 'committeeDuties'),
  )
  return duty ? {href: `${path}/duties/${duty.id}/end`, isAllowed: may('record')} : null
}

export async function findFormToFixIndependenceBreach(
  year: number,
  {deps, unitId, isPast}: FormToFixBreachContext,
): Promise<FormToFixBreach> {
  const path = independenceConfirmationPath(unitId ?? '')
  const late = isPast && findDutyCompletionForYear(await listIndependenceConfirmationDates(deps.db, unitId ?? ''), year)
  return late ? `${path}/${late.id}/edit` : addFiscalYearToPath(path, year)
}
