import {assertUnchanged, type Deps, type Work} from '#core'
import {conflict} from '#lib'
import {keepIssued} from '#services/documents'
import type {Day} from '#thai'
import {duties} from '../duty.store.ts'
import {whileOpen} from '../item/item.actions.ts'
import {activities, ethicsYearOf, ethicsYears, questions} from './ethics.store.ts'
import type {ActivityTable, YearTable} from './ethics.ts'
import {reportPaper} from './report.ts'

const heldYear = async (work: Work, id: string) => whileOpen(await duties.held(work, id, 'keep', null))

type Named = Pick<YearTable, 'responsible' | 'namedBy' | 'remarks'>

/** @param version of what was there; 0 for nothing */
export async function nameResponsible(work: Work, dutyId: string, version: number, given: Named): Promise<void> {
  const [{unitId}, there] = [await heldYear(work, dutyId), await ethicsYearOf(work.db, dutyId)]
  if (there) assertUnchanged(there, version)
  await ethicsYears.put(work, there, {...given, unitId, dutyId}, 'named')
}

export type Activity = Pick<ActivityTable, 'kind' | 'title' | 'heldOn' | 'staff' | 'citizens' | 'words'>

export async function addActivity(work: Work, dutyId: string, given: Activity): Promise<void> {
  await activities.add(work, {...given, dutyId, unitId: (await heldYear(work, dutyId)).unitId}, 'held')
}

/** Null removes it. */
export async function changeActivity(work: Work, dutyId: string, id: string, version: number, given: Activity | null) {
  await heldYear(work, dutyId)
  const row = await activities.locked(work, id, version, {dutyId})
  await (given ? activities.change(work, row, given, 'corrected') : activities.remove(work, row, 'struck'))
}

/** Keeps the report as it is now. Sent again, it is a further edition, and the first letter and its day still count. */
export async function sendReport(work: Work, deps: Deps, dutyId: string, given: {sentOn: Day; letter: string}) {
  await heldYear(work, dutyId)
  const year = await ethicsYearOf(work.db, dutyId)
  if (!year) throw conflict('ethics.nameFirst')
  if (year.sentOn && year.sentOn < given.sentOn) ethicsYears.tell(work, year, 'reported', {after: given})
  else await ethicsYears.change(work, year, given, 'reported')
  await keepIssued(work, deps, reportPaper, dutyId, {on: given.sentOn})
}

export const ask = (work: Work, unitId: string, question: string): Promise<string> =>
  questions.add(work, null, {unitId, question, accountId: work.actor.accountId ?? '', askedOn: work.today}, 'asked')

export async function advise(work: Work, id: string, version: number, given: {answer: string; forAll: string | null}) {
  const row = await questions.held(work, id, 'answer', version)
  const by = {answeredOn: row.answeredOn ?? work.today, answeredByName: work.actor.name}
  await questions.change(work, row, {...given, ...by}, 'answered')
}
