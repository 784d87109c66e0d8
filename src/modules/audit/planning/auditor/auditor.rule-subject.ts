import type {Deps, RecordBatchSelector} from '#core'
import {type RuleRecord, type RuleSubject, readFilteredBatch} from '#core/rules'
import {pluckIds} from '#lib'
import {fiscalYearsBetween, loadRecordStartDates, loadRuleDeadlines} from '#modules/compliance'
import {isOutOfServiceOn, loadServiceTimelines} from '#modules/personnel'
import {listDisabledModules} from '#services/settings'
import {bangkokDay, type Day, fiscalYearEnd, fiscalYearOf, fiscalYearStart, fullName} from '#thai'
import {buildAuditorStatuses} from '../../auditor-status.ts'
import {
  listCurrentAndFormerAuditors,
  listOpenAuditUnits,
  loadAuditorBatch,
  loadAuditorBatchAsOf,
  loadAuditorRecords,
} from './auditor.store.ts'
import {
  auditorTrainingHoursRuleId,
  committeeDutyRuleId,
  ethicsAcknowledgementRuleId,
  incompatibleDutyRuleId,
} from './auditor.ts'
import {auditorFactDefinitions} from './auditor-facts.ts'
import {listEthicsYearsToCheck, listTrainingYearsToCheck} from './auditor-years.ts'
import {listNonAuditDutiesToCheck} from './other-duties.ts'
import {findFormToFixAuditorBreach} from './resolving-forms.ts'

type Official = Awaited<ReturnType<typeof listCurrentAndFormerAuditors>>[number]

/**
 * Supplies the compliance rules with facts about officials posted to an audit unit. A former auditor keeps the results
 * for the years spent in the unit.
 */
export const auditorRuleSubject: RuleSubject = {
  subject: auditorFactDefinitions,
  record: 'Auditor',
  changesBack: true,
  keeper: 'chief-auditor',
  async facts(deps, which, on = null) {
    const all = await listCurrentAndFormerAuditors(deps.db)
    const select = async (batch: RecordBatchSelector) =>
      'ids' in batch
        ? all.filter(({id}) => batch.ids.includes(id))
        : all.filter(({id}) => id > (batch.after ?? '')).slice(0, batch.limit)
    return readFilteredBatch(which, select, (officials) => readAuditors(deps, officials, on))
  },
  mend: findFormToFixAuditorBreach,
  // A change to a personnel file triggers a new check, because the official may have joined or left the unit.
  touchedBy: {
    hears: ['Official'],
    async ids(db, events) {
      const changed = new Set(events.map(({subjectId}) => subjectId))
      return pluckIds(await listCurrentAndFormerAuditors(db)).filter((id) => changed.has(id))
    },
  },
}

async function readAuditors(deps: Deps, officials: Official[], on: Day | null): Promise<RuleRecord[]> {
  if (officials.length === 0) return []
  const {db, clock} = deps
  const today = on ?? clock.today()
  const ids = pluckIds(officials)
  const unitIds = pluckIds(await listOpenAuditUnits(db))
  const present = on === null ? await loadAuditorBatch(db, {ids}) : await loadAuditorBatchAsOf(db, {ids}, on)
  const presentUnits = new Map(present.map(({id, unitId}) => [id, unitId]))
  const timelineOf = await loadServiceTimelines(db, ids, 'recorded')
  const records = await loadAuditorRecords(db, ids)
  const statusById = buildAuditorStatuses(ids, records, today)
  const {named, firstOn} = await loadRecordStartDates(deps, auditorFactDefinitions.name, on)
  const years = await yearsInUse(deps, named ?? firstOn ?? today, today)
  const beginsOn = named ?? fiscalYearStart(fiscalYearOf(firstOn ?? today))
  const judgedFrom = beginsOn < today ? beginsOn : today
  const law = await loadRuleDeadlines(
    deps,
    db,
    {ethics: ethicsAcknowledgementRuleId},
    {hours: {rule: auditorTrainingHoursRuleId, name: 'hours'}},
  )
  return officials.flatMap((official): RuleRecord[] => {
    const {id, enteredOn, createdAt} = official
    const timeline = timelineOf(id)
    const isInUnit = (posting?: {unitId: string | null}) => unitIds.includes(posting?.unitId ?? '')
    function isPostedOn(day: Day, undatedFrom: Day): boolean {
      if (day >= today) return presentUnits.has(id)
      const posting = timeline.postings.findLast((each) => (each.day ?? undatedFrom) <= day)
      return enteredOn <= day && isInUnit(posting) && !isOutOfServiceOn(timeline, day)
    }
    // If the official's posting to the audit unit has no start date, yearly duties such as training are checked only
    // from the date on which the personnel file was created.
    const isAuditorOn = (day: Day) => isPostedOn(day, bangkokDay(createdAt))
    const recordsBeginOn = named && isAuditorOn(fiscalYearEnd(fiscalYearOf(named))) ? named : null
    const service = {today, years, recordsBeginOn, isAuditorOn, law}
    const isOwn = ({officialId}: {officialId: string}) => officialId === id
    const ethics = listEthicsYearsToCheck(service, records.acknowledgements.filter(isOwn))
    const training = listTrainingYearsToCheck(service, records.trainings.filter(isOwn))
    // A non-audit duty is a breach only if the official was an auditor at the time. If the posting to the audit unit
    // has no start date, assume that it began at the official's first appointment. A past duty is thus excused only by
    // a posting that is dated after it.
    const tenure = {today, judgedFrom, isAuditorOn: (day: Day) => isPostedOn(day, enteredOn)}
    const duties = records.duties.filter(isOwn)
    const seats = duties.filter(({kind}) => kind === 'committee')
    const incompatible = duties.filter(({kind}) => kind !== 'committee')
    const occurrences = {
      [ethicsAcknowledgementRuleId]: ethics,
      [auditorTrainingHoursRuleId]: training,
      [committeeDutyRuleId]: listNonAuditDutiesToCheck(tenure, seats),
      [incompatibleDutyRuleId]: listNonAuditDutiesToCheck(tenure, incompatible),
    }
    const isFormer = !presentUnits.has(id)
    if (isFormer && Object.values(occurrences).flat().length === 0) return []
    const status = statusById.get(id)
    const record = {
      id,
      label: fullName(official),
      unitId: presentUnits.get(id) ?? timeline.postings.findLast(isInUnit)?.unitId ?? null,
      facts: {
        otherDuties: status?.otherDuties ?? [],
        committeeDuties: status?.committeeDuties ?? 0,
        trainingHoursThisFiscalYear: status?.trainingHours ?? 0,
        ethicsAcknowledgedOn: status?.ethicsAcknowledgedOn ?? null,
      },
      occurrences,
      onlyOccurrences: isFormer,
    }
    return [record]
  })
}

/**
 * Lists the current fiscal year, and each past fiscal year since `beginsOn` at whose end the audit module was enabled.
 */
async function yearsInUse({db}: Deps, beginsOn: Day, today: Day): Promise<number[]> {
  // No yearly duties are checked for a year before the office's records begin.
  if (fiscalYearOf(today) < fiscalYearOf(beginsOn)) return []
  const years: number[] = []
  for (const year of fiscalYearsBetween(beginsOn, today).slice(0, -1)) {
    const off: readonly string[] = await listDisabledModules(db, fiscalYearEnd(year))
    if (!off.includes('audit')) years.push(year)
  }
  return [...years, fiscalYearOf(today)]
}
