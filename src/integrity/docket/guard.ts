// Closes a docket to everybody whom it concerns, and lays it on the first desk whose holder it does not concern.
import {conflictsAmong} from '../../committee/index.ts'
import type {Reader} from '../../platform/db/database.ts'
import {renewAbilities} from '../../platform/identity/renew-abilities.ts'
import type {Day} from '../../platform/thai/day.ts'
import {bareName, isCalled} from '../../platform/thai/same-name.ts'
import {searchText} from '../../platform/thai/search-key.ts'
import type {Work} from '../../platform/work.ts'
import {bars, dockets, duties} from './docket.store.ts'
import {type Desk, desks} from './docket.ts'
import type {Dossier} from './dossier.ts'
import {accountOfOfficial, type Watcher, watchersOn} from './guard.store.ts'
import {lockDocket} from './held.ts'
import type {BarTable, DocketTable, DutyTable, Somebody} from './tables.ts'

export function isSame(one: Somebody, other: Somebody): boolean {
  if (one.accountId !== null && one.accountId === other.accountId) return true
  if (one.officialId !== null && other.officialId !== null) return one.officialId === other.officialId
  return (one.accountId === null || other.accountId === null) && isCalled(one.name, other.name)
}

export const isBarred = ({bars}: Pick<Dossier, 'bars'>, person: Somebody): boolean =>
  bars.some((bar) => bar.liftedReason === null && isSame(bar, person))

const posts: Record<Desk, RegExp> = {
  'hr-head': /(หัวหน้า|ผู้อำนวยการ|ผอ\.?|หน\.?).{0,24}(ทรัพยากรบุคคล|ฝ่ายบุคคล|งานบุคคล)/,
  'head-of-office': /(หัวหน้า|หน\.?)(สำนักงานจังหวัด|สนจ)/,
  'deputy-governor': /รอง(ผู้ว่า|ผวจ)/,
  governor: /(?<!รอง)(ผู้ว่า|ผวจ)/,
}

/** A name counts wherever it stands; a post only where the complaint says whom it is against. */
function isNamed(docket: DocketTable, {name, holds = []}: Somebody & Partial<Watcher>): boolean {
  const against = searchText(docket.against ?? '')
  if (holds.some((desk) => posts[desk].test(against))) return true
  const {title, what, whenWhere, evidence, witnesses} = docket
  const bare = bareName(name)
  const written = searchText(against, title, what, whenWhere ?? '', evidence ?? '', witnesses ?? '')
  return bare.includes(' ') && written.includes(searchText(bare))
}

/** Why the docket is closed to each of these people; null where it is not. A bar that was lifted is not found again. */
export async function concernsOf(
  of: {db: Reader; today: Day},
  dossier: Dossier,
  people: readonly Somebody[],
): Promise<(BarTable['why'] | null)[]> {
  const seats = people.map((person, at) => ({...person, id: String(at)}))
  const [conflicts = []] = await conflictsAmong(of, seats, [dossier.accused])
  return people.map((person, at) => {
    const own = dossier.bars.filter((bar) => isSame(bar, person))
    const ground = conflicts.find(({memberId}) => memberId === String(at))?.ground
    if (ground === 'party') return 'accused'
    const found = [ground && ('kin' as const), isNamed(dossier.docket, person) && ('named' as const)]
    const fresh = found.find((why) => why && !own.some((bar) => bar.why === why))
    return own.find(({liftedReason}) => liftedReason === null)?.why ?? (fresh || null)
  })
}

/** Whether the bar itself stops his account, which one that only bears his name does not. */
const reaches = (bar: BarTable, {accountId, officialId}: Somebody) =>
  bar.liftedReason === null &&
  ((accountId !== null && bar.accountId === accountId) || (officialId !== null && bar.officialId === officialId))

export async function addBar(work: Work, docket: DocketTable, person: Somebody, why: BarTable['why']) {
  const {officialId, accountId, name} = person
  await bars.add(work, {docketId: docket.id, officialId, accountId, name, why}, 'barred', {unitId: docket.unitId})
}

/**
 * Call it after anything that changes whom a docket concerns or reaches. `named`: offices that its sender says it
 * concerns. @returns the docket as it is afterwards
 */
export async function guard(work: Work, id: string, named: readonly Desk[] = []): Promise<Dossier> {
  const [dossier, watchers] = [await lockDocket(work, id), await watchersOn(work.db, work.today)]
  const {docket} = dossier
  const people = [...watchers, ...dossier.duties]
  const whys = await concernsOf(work, dossier, people)
  const out: Somebody[] = []
  for (const [at, person] of people.entries()) {
    const why = whys[at] ?? ('holds' in person && person.holds.some((desk) => named.includes(desk)) ? 'named' : null)
    if (why === null) continue
    const isThere = dossier.bars.some((bar) => reaches(bar, person)) || out.some((other) => isSame(other, person))
    if (!isThere) await addBar(work, docket, person, why)
    out.push(person)
  }
  const ended = dossier.duties.filter((duty) => out.includes(duty))
  for (const duty of ended)
    await duties.change(work, duty, {endedOn: work.today}, 'duty-ended', {unitId: docket.unitId})
  const desk = desks.find((each) => watchers.some((one) => one.holds.includes(each) && !out.includes(one))) ?? null
  if (desk !== docket.desk) await dockets.change(work, docket, {desk}, 'routed')
  const changed = await lockDocket(work, id)
  const hasPapers = [...dossier.steps, ...dossier.proposed].some(({decisionId}) => decisionId !== null)
  if (ended.length > 0 || hasPapers) await renewAbilities(work)
  return changed
}

type Assigned = Pick<Somebody, 'officialId' | 'name'> & Partial<Pick<DutyTable, 'accountId' | 'untilOn'>>

/** Gives somebody a duty, unless he has it already. Whether the docket concerns him is asked before. */
export async function giveDuty(work: Work, dossier: Dossier, person: Assigned, duty: DutyTable['duty']) {
  const {officialId, name, untilOn = null} = person
  const accountId = person.accountId ?? (officialId === null ? null : await accountOfOfficial(work.db, officialId))
  if (dossier.duties.some((held) => held.duty === duty && isSame(held, {officialId, accountId, name}))) return
  const {id: docketId, unitId} = dossier.docket
  await duties.add(work, {docketId, officialId, accountId, name, duty, untilOn}, 'assigned', {unitId})
  await renewAbilities(work)
}

export async function endDuty(work: Work, {docket}: Dossier, duty: DutyTable, reason?: string): Promise<void> {
  await duties.change(work, duty, {endedOn: work.today}, 'duty-ended', {unitId: docket.unitId, ...(reason && {reason})})
  await renewAbilities(work)
}
