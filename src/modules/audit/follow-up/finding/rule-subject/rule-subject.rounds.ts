// Loads the periods of a finding's recurring duty: either following it up, or reporting on it to the Auditor General.
// Forms and links use these periods, which are numbered as in the compliance results.
import type {Deps} from '#core'
import {type DutyOccurrenceWithDueDate, loadRecordStartDates, loadRuleDeadlines} from '#modules/compliance'
import type {Day} from '#thai'
import {listRepliesToExternalAuditor} from '../others/others.store.ts'
import type {FindingTable} from '../tables.ts'
import {
  findingComplianceRuleIds,
  findingSubjectName,
  listAuditorGeneralReportPeriods,
  listRequiredFollowUpPeriods,
} from './rule-subject.occurrences.ts'
import {loadFollowUpStepsByFinding} from './rule-subject.store.ts'

export async function loadFindingDutyPeriods(
  deps: Deps,
  finding: FindingTable,
  duty: 'followUp' | 'demandReport',
): Promise<DutyOccurrenceWithDueDate[]> {
  const {db, clock} = deps
  const steps = (await loadFollowUpStepsByFinding(db, [finding.id])).get(finding.id) ?? []
  const {dueOn} = await loadRuleDeadlines(deps, db, findingComplianceRuleIds)
  const {named: recordsBeginOn} = await loadRecordStartDates(deps, findingSubjectName, null)
  const deadlineAfter = (countsFrom: Day) => dueOn(duty, {countsFrom})
  const timing = {endedOn: finding.closedOn, today: clock.today(), recordsBeginOn, deadlineAfter}
  const occurrences =
    duty === 'followUp'
      ? listRequiredFollowUpPeriods(finding, steps, timing)
      : listAuditorGeneralReportPeriods(finding, steps, await listRepliesToExternalAuditor(db, [finding.id]), timing)
  return occurrences.map((occurrence) => ({...occurrence, dueOn: deadlineAfter(occurrence.countsFrom)}))
}
