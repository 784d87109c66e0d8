// Destroys a duty year after its retention period, or removes a year opened by mistake. A destroyed year keeps its row,
// closed and empty, so that it cannot be reopened or copied.
import {type Ability, type Reader, type Tx, translator, type Writer} from '#core'
import {pluckIds} from '#lib'
import {deleteResultsOfRecords, dutyPeriodId} from '#modules/compliance'
import {type DisposableRecordType, extractRowTexts, wipeDataAttachedToRecords} from '#services/disposal'
import {fiscalYearEnd, fiscalYearStart} from '#thai'
import {duties, findDutyYear, listDutyEvidence, listDutyItems} from '../duty.store.ts'
import {type DutyKind, type DutyTable, dutyEvidenceSubject, dutyItemSubject, dutySubject} from '../duty.ts'
import {yearlyDutyRuleSubjects} from '../office-year.ts'
import {loadOpennessComplianceFacts} from '../openness/year-facts.ts'
import {pmqaRuleSubject} from '../pmqa/rule-subject.ts'

/** The tables whose rows are deleted with a duty year. Each table precedes the tables that it references. */
export const dutyYearTables = [
  'disclosure',
  'disclosureScore',
  'pmqaAnswer',
  'pmqaAssessment',
  'ethicsActivity',
  'ethicsPlannedActivity',
  'ethicsYear',
  'dutyEvidence',
  'dutyItem',
] as const

/** For each type of yearly duty, the names of the reports that Mukda generates from its records (live pages). */
const livePagesByKind: Partial<Record<DutyKind, string[]>> = {
  ethics: ['ethics-code', 'ethics-report'],
  pmqa: ['pmqa-score'],
}

const selectUndestroyedDuties = (db: Reader, ability: Ability) =>
  duties.all(db, ability).where('destroyedOn', 'is', null)

/** Formats a duty year's reference without spaces, as it is entered in a legal hold. */
const formatDutyReference = ({kind, fiscalYear}: DutyTable): string =>
  `${translator('th')(`duty.kind.${kind}`).replace(/ \(.*/, '')}/${fiscalYear}`

/**
 * Whether a report generated from this year's records is cited as evidence by another annual duty that is still open.
 * If so, the records must not be destroyed yet. They are needed to generate and archive the report when that duty
 * closes.
 */
async function isUsedAsEvidence(db: Reader, {unitId, kind, fiscalYear}: DutyTable): Promise<boolean> {
  const found = await db
    .selectFrom('dutyEvidence')
    .innerJoin('duty', 'duty.id', 'dutyEvidence.dutyId')
    .select('dutyEvidence.id')
    .where('duty.unitId', '=', unitId)
    .where('duty.closedOn', 'is', null)
    .where('withdrawnOn', 'is', null)
    .where('page', 'in', livePagesByKind[kind] ?? [''])
    .where('dutyEvidence.fiscalYear', '=', fiscalYear)
    .executeTakeFirst()
  return found !== undefined
}

/**
 * Lists the IDs of deleted copies of this year's PMQA (management quality) improvement actions. When the next year is
 * opened, all actions are copied to it, and the copies of finished actions are deleted at once. The audit events of
 * those copies still contain this year's data.
 */
export async function listRemovedPmqaActionCopyIds(
  db: Reader,
  {unitId, kind, fiscalYear}: DutyTable,
): Promise<string[]> {
  const next = kind === 'pmqa' && (await findDutyYear(db, unitId, kind, fiscalYear + 1))
  if (!next) return []
  const opened = db
    .selectFrom('event')
    .select('at')
    .where((where) => where.and({subject: dutySubject, subjectId: next.id, type: 'duties.duty.opened'}))
  const rows = await db
    .selectFrom('event')
    .select('subjectId')
    .where((where) => where.and({subject: dutyItemSubject, unitId, type: 'duties.item.pmqa-settled'}))
    .where('at', 'in', opened)
    .execute()
  return rows.map(({subjectId}) => subjectId)
}

async function destroyDutyYear(tx: Tx, id: string): Promise<void> {
  const {db} = tx
  const duty = await duties.locked(tx, id, null)
  // When a year of the openness (public disclosure) duty is destroyed, keep the summary values from
  // `loadOpennessComplianceFacts`. The compliance rules for the same year's ethics duty still read them.
  const more = duty.kind === 'openness' ? await loadOpennessComplianceFacts(db, duty.unitId, duty.fiscalYear) : {}
  await wipeDataAttachedToRecords(tx, {
    [dutySubject]: [id],
    [dutyItemSubject]: [...pluckIds(await listDutyItems(db, id)), ...(await listRemovedPmqaActionCopyIds(db, duty))],
    [dutyEvidenceSubject]: pluckIds(await listDutyEvidence(db, 'dutyId', id)),
  })
  await deleteResultsOfRecords(tx, pmqaRuleSubject.subject.name, [id])
  for (const {subject} of yearlyDutyRuleSubjects.filter((each) => each.duty?.columns?.kind === duty.kind))
    await deleteResultsOfRecords(tx, subject.name, [id, dutyPeriodId(duty.unitId, fiscalYearStart(duty.fiscalYear))])
  for (const table of dutyYearTables) await db.deleteFrom(table).where('dutyId', '=', id).execute()
  await duties.update(tx, duty, {
    listSource: '',
    listConfirmedByName: null,
    more: JSON.stringify(more),
    destroyedOn: tx.today,
  })
}

/** Collects all texts of a duty year, including its archived documents, which name the owners of its items. */
async function collectDutyTexts(db: Reader, id: string): Promise<string[]> {
  const rows: {id: string}[] = []
  for (const table of dutyYearTables)
    rows.push(...(await db.selectFrom(table).selectAll().where('dutyId', '=', id).execute()))
  const evidence = db.selectFrom('dutyEvidence').select('id').where('dutyId', '=', id)
  const documents = await db
    .selectFrom('issuedPaper')
    .select('model')
    .where((where) => where('subjectId', '=', id).or('subjectId', 'in', evidence))
    .execute()
  return [...rows, ...documents].flatMap(extractRowTexts)
}

export const disposableDutyYears: DisposableRecordType = {
  subject: dutySubject,
  async ended(db, ability, until, id) {
    const closed = await selectUndestroyedDuties(db, ability)
      .where('closedOn', '<=', until)
      .$if(id !== undefined, (query) => query.where('id', '=', id ?? ''))
      .orderBy('id')
      .execute()
    const found = []
    for (const duty of closed) {
      // Use the later date, because a duty year can be closed before the fiscal year ends.
      const endedOn = [duty.closedOn ?? until, fiscalYearEnd(duty.fiscalYear)].sort()[1] ?? until
      if (endedOn <= until && !(await isUsedAsEvidence(db, duty)))
        found.push({id: duty.id, reference: formatDutyReference(duty), endedOn})
    }
    return found.sort((one, other) => one.endedOn.localeCompare(other.endedOn))
  },
  numbered: async (db, ability, reference) =>
    (await selectUndestroyedDuties(db, ability).execute()).find((duty) => formatDutyReference(duty) === reference)?.id,
  async contents({db}, ids) {
    const found = []
    for (const id of ids) found.push({id, ids: [id], words: await collectDutyTexts(db, id)})
    return found
  },
  lock: (tx, id) => duties.locked(tx, id, null),
  destroy: destroyDutyYear,
}

/** The tables that hold users' work. A year with rows in any of them cannot be removed as opened by mistake. */
const userWorkTables = [
  'dutyEvidence',
  'disclosure',
  'disclosureScore',
  'ethicsActivity',
  'ethicsPlannedActivity',
] as const
/**
 * The tables that may get rows automatically when a new year of an annual duty is started. The rows come from the
 * duty's checklist or from the previous year.
 */
const prefilledTables = ['pmqaAnswer', 'pmqaAssessment', 'ethicsYear', 'dutyItem'] as const

export async function hasRecordedDutyWork(db: Reader, dutyId: string): Promise<boolean> {
  for (const table of userWorkTables)
    if (await db.selectFrom(table).select('id').where('dutyId', '=', dutyId).executeTakeFirst()) return true
  return Boolean(await db.selectFrom('issuedPaper').select('id').where('subjectId', '=', dutyId).executeTakeFirst())
}

export async function deletePrefilledDutyRows(db: Writer, dutyId: string): Promise<void> {
  for (const table of prefilledTables) await db.deleteFrom(table).where('dutyId', '=', dutyId).execute()
}
