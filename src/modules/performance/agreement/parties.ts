// Finds who gives and who receives an agreement, as far as this program knows who holds their offices, and which way
// the agreement goes to be signed.

import {type Deps, type Office, type Reader, rowById} from '#core'
import {idsOf, type Problem} from '#lib'
import {type Directory, departureDay, directoryOn, goneBy, officialsCalled, timelines} from '#modules/personnel'
import {officeNames, penHolders, postOf, type RouteTemplate, signatureLines} from '#services/approvals'
import {bangkokDay, type Day, fiscalYearEnd, fiscalYearStart, isSameName} from '#thai'
import {frameworkOf} from '../framework/framework.ts'
import type {AgreementTable} from '../tables.ts'
import {agreementMatter, type Side} from './agreement.ts'

const heads = ['unit-head', 'head-of-office'] as const

/** The Chief's role may reach every agency and district, but he is the head of none. */
export function headsOf(units: Directory, unitId: string): readonly Office[] {
  const kind = units.get(units.get(unitId)?.officeId ?? '')?.kind
  return kind === 'agency' || kind === 'district-office' ? ['unit-head'] : heads
}

const parties = ['maker', 'receiver'] as const
export type Party = (typeof parties)[number]

/** The agreements of a coming year name the people of its first day. */
export const namingDay = (year: number, today: Day): Day =>
  fiscalYearStart(year) > today ? fiscalYearStart(year) : today

const holdersOf = (deps: Deps, db: Reader, unitId: string, office: Office, day: Day) =>
  penHolders(deps, db, {office, unitId, matter: agreementMatter, amount: null, proposedBy: null}, day)

/** None for an official's own side, and for the side above the province. */
function officesOf({framework, fiscalYear, level, officialId}: Side, party: Party): readonly Office[] {
  if (party === 'maker') return officialId ? [] : level === 'province' ? ['governor'] : heads
  return ({outside: [], governor: ['governor'], head: heads} as const)[frameworkOf(framework, fiscalYear).receiver.side]
}

/** For one request: it asks once for each office, since many agreements share their parties. */
export function partyFinder(deps: Deps, db: Reader) {
  const today = deps.clock.today()
  const cache = new Map<string, {name: string; capacity: string; post: string; officePost: string}[]>()
  let units: Directory | undefined

  /** A role often has no end although the retirement of its holder is known. */
  async function readHolders(unitId: string, office: Office, day: Day) {
    const holders = await holdersOf(deps, db, unitId, office, day)
    if (holders.length === 0) return []
    const gone = await goneBy(
      db,
      holders.map(({officialId}) => officialId),
      day,
    )
    const names = await officeNames(deps, db, unitId)
    return holders
      .filter(({officialId}) => !gone.has(officialId))
      .map(({name, capacity, mandate}) => ({
        name,
        capacity,
        post: signatureLines(name, office, mandate, names).slice(1).join(' '),
        officePost: postOf(office, names),
      }))
  }

  async function holdersOn(side: Side, party: Party, days: Day[], offices = officesOf(side, party)) {
    const all = []
    for (const day of days)
      for (const office of offices) {
        const key = `${side.unitId} ${office} ${day}`
        const holders = cache.get(key) ?? (await readHolders(side.unitId, office, day))
        cache.set(key, holders)
        all.push(...holders)
      }
    return all
  }

  /** The holder, or else whoever acts in the post; a delegate only signs for it. The name is empty without either. */
  async function of(side: Side, party: Party): Promise<{name: string; post: string}> {
    let offices = officesOf(side, party)
    if (offices === heads) {
      units ??= await directoryOn(db)
      // the Chief does not follow the head of a group who is about to leave
      const hasOwnHead = (await holdersOn(side, party, [today], ['unit-head'])).length > 0
      offices = hasOwnHead ? ['unit-head'] : headsOf(units, side.unitId)
    }
    const able = await holdersOn(side, party, [namingDay(side.fiscalYear, today)], offices)
    const holder =
      able.find(({capacity}) => capacity === 'holder') ?? able.find(({capacity}) => capacity !== 'delegated')
    return (
      holder ?? {name: '', post: party === 'maker' ? '' : frameworkOf(side.framework, side.fiscalYear).receiver.post}
    )
  }

  const namedHolder = async (row: AgreementTable, party: Party, days: Day[]) =>
    (await holdersOn(row, party, days)).find(({name}) => isSameName(name, row[`${party}Name`]))

  /** Whether he was named for the coming year, and had not taken office on that day. */
  async function isIncoming(row: AgreementTable, party: Party, day: Day): Promise<boolean> {
    const start = fiscalYearStart(row.fiscalYear)
    return today < start && !(await namedHolder(row, party, [day])) && Boolean(await namedHolder(row, party, [start]))
  }

  /** Whether a stand-in is named as if he held the post. */
  async function hasFalsePost(row: AgreementTable, party: Party): Promise<boolean> {
    const named = await namedHolder(row, party, [namingDay(row.fiscalYear, today)])
    return named !== undefined && named.capacity !== 'holder' && named.officePost === row[`${party}Post`]
  }

  /** By his role or, since not every signer has an account, by his file. Any other name is left alone. */
  async function hasLeft(row: AgreementTable, party: Party, day: Day): Promise<boolean> {
    const name = row[`${party}Name`]
    if (name === '' || officesOf(row, party).length === 0 || (await namedHolder(row, party, [day]))) return false
    const earlier = [bangkokDay(row.recordedAt), fiscalYearEnd(row.fiscalYear - 1)].filter((each) => each < day)
    if (await namedHolder(row, party, earlier)) return true
    const unit = await rowById(db, 'unit', row.unitId)
    const ids = idsOf((await officialsCalled(db, unit?.provinceId ?? null, [name])).get(name) ?? [])
    const timelineOf = await timelines(db, ids, 'expected')
    const days = ids.map((id) => departureDay(timelineOf(id), {since: bangkokDay(row.recordedAt), awayFrom: unit}))
    return days.length > 0 && days.every((each) => each !== null && each <= day)
  }

  /** The present holders, where a draft names nobody, one who has left, or one by a post that is not his. */
  async function newNames(row: AgreementTable) {
    const names: Partial<Record<`${Party}${'Name' | 'Post'}`, string>> = {}
    for (const party of parties) {
      const {name, post} = await of(row, party)
      const stored = row[`${party}Name`]
      const isOutdated = name !== stored && (stored === '' || (await hasLeft(row, party, today)))
      if (!isOutdated && !(await hasFalsePost(row, party))) continue
      names[`${party}Name`] = name
      if (name !== '') names[`${party}Post`] = post
    }
    return names
  }

  /** Why the parties of a draft can no longer sign it, today or on the days of their signatures. */
  async function problems(row: AgreementTable, days = {maker: today, receiver: today}): Promise<Problem[]> {
    const closedOn = (await rowById(db, 'unit', row.unitId))?.closedOn
    if (closedOn && closedOn <= days.maker) return [{field: '', message: {key: 'agreement.problem.unitClosed'}}]
    if ((await goneBy(db, [row.officialId], fiscalYearStart(row.fiscalYear))).size > 0)
      return [{field: '', message: {key: 'agreement.problem.makerGone'}}]
    const names = []
    for (const party of parties) if (await hasLeft(row, party, days[party])) names.push(row[`${party}Name`])
    return names.map((name) => ({field: '', message: {key: 'agreement.problem.formerParty', values: {name}}}))
  }

  return {of, hasLeft, isIncoming, newNames, problems}
}

/** A unit has its own head; the Provincial Office has its Chief. */
async function headOffice(deps: Deps, db: Reader, unitId: string): Promise<Office> {
  for (const office of heads)
    if ((await holdersOf(deps, db, unitId, office, deps.clock.today())).length > 0) return office
  return 'unit-head'
}

const signs = (office: Office) => ({office, kind: 'signature' as const})

/**
 * The ways an agreement can go to be signed. Officials sign their own agreement by sending it, so they are no step
 * here.
 */
export const signingRoutes: [RouteTemplate, ...RouteTemplate[]] = [
  {id: 'unit-head-governor', label: 'agreement.route.governor', steps: [signs('unit-head'), signs('governor')]},
  {
    id: 'head-of-office-governor',
    label: 'agreement.route.governor',
    steps: [signs('head-of-office'), signs('governor')],
  },
  {id: 'governor', label: 'agreement.route.outside', steps: [signs('governor')]},
  {id: 'unit-head', label: 'agreement.route.head', steps: [signs('unit-head')]},
  {id: 'head-of-office', label: 'agreement.route.head', steps: [signs('head-of-office')]},
]

export async function signingRoute(deps: Deps, db: Reader, of: Side): Promise<string> {
  const {side} = frameworkOf(of.framework, of.fiscalYear).receiver
  if (side === 'outside') return 'governor'
  const office = await headOffice(deps, db, of.unitId)
  return side === 'governor' ? `${office}-governor` : office
}
