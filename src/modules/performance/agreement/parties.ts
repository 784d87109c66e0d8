// Finds who gives and who receives an agreement, as far as this program knows who holds their offices, and which way
// the agreement goes to be signed.

import {type Deps, type Office, type Reader, rowById} from '#core'
import {idsOf, type Problem} from '#lib'
import {departureDay, goneBy, officialsCalled, timelines} from '#modules/personnel'
import {officeNames, penHolders, postOf, type RouteTemplate} from '#services/approvals'
import {type Day, fiscalYearEnd, fiscalYearStart, isSameName} from '#thai'
import {frameworkOf} from '../framework/framework.ts'
import type {AgreementTable} from '../tables.ts'
import {agreementMatter, type Side} from './agreement.ts'

export const heads = ['unit-head', 'head-of-office'] as const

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
  const cache = new Map<string, {name: string; post: string}[]>()

  /** A role often has no end although the retirement of its holder is known. */
  async function readHolders(unitId: string, office: Office, day: Day) {
    const holders = await holdersOf(deps, db, unitId, office, day)
    if (holders.length === 0) return []
    const gone = await goneBy(
      db,
      holders.map(({officialId}) => officialId),
      day,
    )
    const post = postOf(office, await officeNames(deps, db, unitId))
    return holders.filter(({officialId}) => !gone.has(officialId)).map(({name}) => ({name, post}))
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

  /** The name is empty if nobody is known. */
  async function of(side: Side, party: Party) {
    const offices = officesOf(side, party)
    // the Chief's role may reach every agency, but he does not follow a head who is about to leave
    const hasOwnHead = offices === heads && (await holdersOn(side, party, [today], ['unit-head'])).length > 0
    const [holder] = await holdersOn(
      side,
      party,
      [namingDay(side.fiscalYear, today)],
      hasOwnHead ? ['unit-head'] : offices,
    )
    return (
      holder ?? {name: '', post: party === 'maker' ? '' : frameworkOf(side.framework, side.fiscalYear).receiver.post}
    )
  }

  /** By his role or, since not every signer has an account, by his file. Any other name is left alone. */
  async function hasLeft(row: AgreementTable, party: Party, day: Day): Promise<boolean> {
    const name = row[`${party}Name`]
    const holdsOn = async (days: Day[]) => (await holdersOn(row, party, days)).some((it) => isSameName(it.name, name))
    if (name === '' || officesOf(row, party).length === 0 || (await holdsOn([day]))) return false
    const earlier = [row.recordedAt.slice(0, 10), fiscalYearEnd(row.fiscalYear - 1)].filter((each) => each < day)
    if (await holdsOn(earlier)) return true
    const unit = await rowById(db, 'unit', row.unitId)
    const ids = idsOf((await officialsCalled(db, unit?.provinceId ?? null, [name])).get(name) ?? [])
    const timelineOf = await timelines(db, ids, 'expected')
    const days = ids.map((id) => departureDay(timelineOf(id), {since: row.recordedAt, awayFrom: unit}))
    return days.length > 0 && days.every((each) => each !== null && each <= day)
  }

  /** The present holders, where a draft names nobody or one who has left. */
  async function newNames(row: AgreementTable) {
    const names: Partial<Record<`${Party}${'Name' | 'Post'}`, string>> = {}
    for (const party of parties) {
      const {name, post} = await of(row, party)
      const stored = row[`${party}Name`]
      if (name === stored || (stored !== '' && !(await hasLeft(row, party, today)))) continue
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

  return {of, hasLeft, newNames, problems}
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
