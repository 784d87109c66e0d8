// The end of a year: its destruction, or its removal.
// Of a year that is destroyed only its row stays, closed and empty, so that it cannot be opened anew or copied from.
import {type Ability, type Reader, type Tx, translator, type Writer} from '#core'
import {idsOf} from '#lib'
import {forgetResults, periodId} from '#modules/compliance'
import {type Disposable, textsIn, wipe} from '#services/disposal'
import {fiscalYearEnd, fiscalYearStart} from '#thai'
import {duties, dutyOfYear, evidenceOf, itemsOf} from '../duty.store.ts'
import {type DutyKind, type DutyTable, dutySubject, evidenceSubject, itemSubject} from '../duty.ts'
import {calendarDuties} from '../office-year.ts'
import {opennessFacts} from '../openness/year-facts.ts'
import {pmqaRuleSubject} from '../pmqa/rule-subject.ts'

/** The tables whose rows go with their year, each before those to which it points. */
export const tablesOfYear = [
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

/** The live pages that are drawn from what a year of a kind holds. */
const pagesOf: Partial<Record<DutyKind, string[]>> = {ethics: ['ethics-code', 'ethics-report'], pmqa: ['pmqa-score']}

const there = (db: Reader, ability: Ability) => duties.all(db, ability).where('destroyedOn', 'is', null)

/** Without spaces, as a hold names it. */
const referenceOf = ({kind, fiscalYear}: DutyTable): string =>
  `${translator('th')(`duty.kind.${kind}`).replace(/ \(.*/, '')}/${fiscalYear}`

/** Whether a year that is open has one of its live pages as evidence, and could not close without. */
async function isNeeded(db: Reader, {unitId, kind, fiscalYear}: DutyTable): Promise<boolean> {
  const found = await db
    .selectFrom('dutyEvidence')
    .innerJoin('duty', 'duty.id', 'dutyEvidence.dutyId')
    .select('dutyEvidence.id')
    .where('duty.unitId', '=', unitId)
    .where('duty.closedOn', 'is', null)
    .where('withdrawnOn', 'is', null)
    .where('page', 'in', pagesOf[kind] ?? [''])
    .where('dutyEvidence.fiscalYear', '=', fiscalYear)
    .executeTakeFirst()
  return found !== undefined
}

/** Settled actions of a plan are copied into the next year as it opens and removed at once, but their events hold them. */
export async function removedCopies(db: Reader, {unitId, kind, fiscalYear}: DutyTable): Promise<string[]> {
  const next = kind === 'pmqa' && (await dutyOfYear(db, unitId, kind, fiscalYear + 1))
  if (!next) return []
  const opened = db
    .selectFrom('event')
    .select('at')
    .where((where) => where.and({subject: dutySubject, subjectId: next.id, type: 'duties.duty.opened'}))
  const rows = await db
    .selectFrom('event')
    .select('subjectId')
    .where((where) => where.and({subject: itemSubject, unitId, type: 'duties.item.pmqa-settled'}))
    .where('at', 'in', opened)
    .execute()
  return rows.map(({subjectId}) => subjectId)
}

async function destroy(tx: Tx, id: string): Promise<void> {
  const {db} = tx
  const duty = await duties.locked(tx, id, null)
  // the rules still ask for these when they judge the ethics of the same year
  const more = duty.kind === 'openness' ? await opennessFacts(db, duty.unitId, duty.fiscalYear) : {}
  await wipe(tx, {
    [dutySubject]: [id],
    [itemSubject]: [...idsOf(await itemsOf(db, id)), ...(await removedCopies(db, duty))],
    [evidenceSubject]: idsOf(await evidenceOf(db, 'dutyId', id)),
  })
  await forgetResults(tx, pmqaRuleSubject.subject.name, [id])
  for (const {subject} of calendarDuties.filter((each) => each.duty?.columns?.kind === duty.kind))
    await forgetResults(tx, subject.name, [id, periodId(duty.unitId, fiscalYearStart(duty.fiscalYear))])
  for (const table of tablesOfYear) await db.deleteFrom(table).where('dutyId', '=', id).execute()
  await duties.update(tx, duty, {
    listSource: '',
    listConfirmedByName: null,
    more: JSON.stringify(more),
    destroyedOn: tx.today,
  })
}

/** Its kept papers name the owners of its items. */
async function textsOf(db: Reader, id: string): Promise<string[]> {
  const rows: {id: string}[] = []
  for (const table of tablesOfYear)
    rows.push(...(await db.selectFrom(table).selectAll().where('dutyId', '=', id).execute()))
  const evidence = db.selectFrom('dutyEvidence').select('id').where('dutyId', '=', id)
  const documents = await db
    .selectFrom('issuedPaper')
    .select('model')
    .where((where) => where('subjectId', '=', id).or('subjectId', 'in', evidence))
    .execute()
  return [...rows, ...documents].flatMap(textsIn)
}

export const disposableYears: Disposable = {
  subject: dutySubject,
  async ended(db, ability, until, id) {
    const closed = await there(db, ability)
      .where('closedOn', '<=', until)
      .$if(id !== undefined, (query) => query.where('id', '=', id ?? ''))
      .orderBy('id')
      .execute()
    const found = []
    for (const duty of closed) {
      // a year can be closed before it is over
      const endedOn = [duty.closedOn ?? until, fiscalYearEnd(duty.fiscalYear)].sort()[1] ?? until
      if (endedOn <= until && !(await isNeeded(db, duty)))
        found.push({id: duty.id, reference: referenceOf(duty), endedOn})
    }
    return found.sort((one, other) => one.endedOn.localeCompare(other.endedOn))
  },
  numbered: async (db, ability, reference) =>
    (await there(db, ability).execute()).find((duty) => referenceOf(duty) === reference)?.id,
  async contents({db}, ids) {
    const found = []
    for (const id of ids) found.push({id, ids: [id], words: await textsOf(db, id)})
    return found
  },
  lock: (tx, id) => duties.locked(tx, id, null),
  destroy,
}

// What hangs on a year that was opened by mistake.

const work = ['dutyEvidence', 'disclosure', 'disclosureScore', 'ethicsActivity', 'ethicsPlannedActivity'] as const
/** Opening a year can fill these by itself, from its list or from the year before. */
const drafts = ['pmqaAnswer', 'pmqaAssessment', 'ethicsYear', 'dutyItem'] as const

export async function hasWork(db: Reader, dutyId: string): Promise<boolean> {
  for (const table of work)
    if (await db.selectFrom(table).select('id').where('dutyId', '=', dutyId).executeTakeFirst()) return true
  return Boolean(await db.selectFrom('issuedPaper').select('id').where('subjectId', '=', dutyId).executeTakeFirst())
}

export async function deleteDrafts(db: Writer, dutyId: string): Promise<void> {
  for (const table of drafts) await db.deleteFrom(table).where('dutyId', '=', dutyId).execute()
}
