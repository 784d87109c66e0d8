// Finds the responsible and receiving parties of an agreement from the known post holders, and chooses the agreement's
// signing route.

import {type Deps, type Office, type Reader, rowById} from '#core'
import {type Problem, pluckIds} from '#lib'
import {
  findDepartureDate,
  findExpectedLeaverIds,
  findOfficialsByName,
  loadServiceTimelines,
  loadUnitDirectoryOnDate,
  type UnitDirectory,
} from '#modules/personnel'
import {type ApprovalRouteTemplate, listStepSigners} from '#services/approvals'
import {buildSignatureBlockLines, formatOfficePosition, loadOfficeNames} from '#services/signatures'
import {bangkokDay, type Day, fiscalYearEnd, fiscalYearStart, isSameName} from '#thai'
import {getFrameworkVersion} from '../framework/framework.ts'
import type {AgreementTable} from '../tables.ts'
import {type AgreementKey, agreementDocumentType} from './agreement.ts'

const headRoles = ['unit-head', 'head-of-office'] as const

/**
 * Returns the roles whose holder counts as the head of a unit. For an agency or district office, only 'unit-head'
 * counts. The Chief of the Provincial Office may have permissions over those units, but is not their head.
 */
export function listUnitHeadRoles(units: UnitDirectory, unitId: string): readonly Office[] {
  const kind = units.get(units.get(unitId)?.officeId ?? '')?.kind
  return kind === 'agency' || kind === 'district-office' ? ['unit-head'] : headRoles
}

const parties = ['maker', 'receiver'] as const
export type AgreementParty = (typeof parties)[number]

/**
 * Returns the date used to look up which officials are named as an agreement's parties: the first day of the fiscal
 * year if that is in the future, and otherwise today.
 */
export const getAgreementPartyLookupDate = (year: number, today: Day): Day =>
  fiscalYearStart(year) > today ? fiscalYearStart(year) : today

const listSignatories = (deps: Deps, db: Reader, unitId: string, office: Office, day: Day) =>
  listStepSigners(deps, db, {office, unitId, matter: agreementDocumentType, amount: null, proposedBy: null}, day)

/**
 * Returns the roles that can sign a performance agreement for one of its two parties. The list is empty if that party
 * is an individual official, or an authority above the province.
 */
function listPartyRoles(
  {framework, fiscalYear, level, officialId}: AgreementKey,
  party: AgreementParty,
): readonly Office[] {
  if (party === 'maker') return officialId ? [] : level === 'province' ? ['governor'] : headRoles
  return ({outside: [], governor: ['governor'], head: headRoles} as const)[
    getFrameworkVersion(framework, fiscalYear).receiver.side
  ]
}

/**
 * Creates a finder for the parties of agreements, for use within one request. It caches the holders of each position,
 * because many agreements share their parties.
 */
export function createAgreementPartyFinder(deps: Deps, db: Reader) {
  const today = deps.clock.today()
  const cache = new Map<string, {name: string; capacity: string; post: string; officePost: string}[]>()
  let units: UnitDirectory | undefined

  /**
   * Loads the holders of a position on a date, without those who will have left by then. A role often has no end date
   * even though its holder's retirement is known.
   */
  async function readHolders(unitId: string, office: Office, day: Day) {
    const holders = await listSignatories(deps, db, unitId, office, day)
    if (holders.length === 0) return []
    const gone = await findExpectedLeaverIds(
      db,
      holders.map(({officialId}) => officialId),
      day,
    )
    const names = await loadOfficeNames(deps, db, unitId)
    return holders
      .filter(({officialId}) => !gone.has(officialId))
      .map(({name, capacity, mandate}) => ({
        name,
        capacity,
        post: buildSignatureBlockLines(name, office, mandate, names).slice(1).join(' '),
        officePost: formatOfficePosition(office, names),
      }))
  }

  async function holdersOn(
    side: AgreementKey,
    party: AgreementParty,
    days: Day[],
    offices = listPartyRoles(side, party),
  ) {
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

  /**
   * Returns the name and position of one party to a performance agreement. This is the position's holder, or else the
   * person acting in it, and the name is empty if there is neither. Someone who only has delegated signing authority is
   * never chosen.
   */
  async function of(side: AgreementKey, party: AgreementParty): Promise<{name: string; post: string}> {
    let offices = listPartyRoles(side, party)
    if (offices === headRoles) {
      units ??= await loadUnitDirectoryOnDate(db)
      // Only a unit without its own head may have the Chief of the Provincial Office as its signer. Check for a head as
      // of today, so that the Chief is not named just because the present head leaves before the agreement starts.
      const hasOwnHead = (await holdersOn(side, party, [today], ['unit-head'])).length > 0
      offices = hasOwnHead ? ['unit-head'] : listUnitHeadRoles(units, side.unitId)
    }
    const able = await holdersOn(side, party, [getAgreementPartyLookupDate(side.fiscalYear, today)], offices)
    const holder =
      able.find(({capacity}) => capacity === 'holder') ?? able.find(({capacity}) => capacity !== 'delegated')
    return (
      holder ?? {
        name: '',
        post: party === 'maker' ? '' : getFrameworkVersion(side.framework, side.fiscalYear).receiver.post,
      }
    )
  }

  const namedHolder = async (row: AgreementTable, party: AgreementParty, days: Day[]) =>
    (await holdersOn(row, party, days)).find(({name}) => isSameName(name, row[`${party}Name`]))

  /**
   * Whether an agreement for the coming fiscal year names a signer who takes office later. That is, the person does not
   * hold the position on `day`, but will when the year starts.
   */
  async function isIncoming(row: AgreementTable, party: AgreementParty, day: Day): Promise<boolean> {
    const start = fiscalYearStart(row.fiscalYear)
    return today < start && !(await namedHolder(row, party, [day])) && Boolean(await namedHolder(row, party, [start]))
  }

  /**
   * Whether the agreement misstates a signer's job title. For example, it calls someone 'Governor' who only acts for
   * the governor or signs by delegation.
   */
  async function hasFalsePost(row: AgreementTable, party: AgreementParty): Promise<boolean> {
    const named = await namedHolder(row, party, [getAgreementPartyLookupDate(row.fiscalYear, today)])
    return named !== undefined && named.capacity !== 'holder' && named.officePost === row[`${party}Post`]
  }

  /**
   * Returns true if the named party has left the position by `day`, judged by their role or, since not every signer has
   * an account, their personnel file. An unknown name gives false.
   */
  async function hasLeft(row: AgreementTable, party: AgreementParty, day: Day): Promise<boolean> {
    const name = row[`${party}Name`]
    if (name === '' || listPartyRoles(row, party).length === 0 || (await namedHolder(row, party, [day]))) return false
    const earlier = [bangkokDay(row.recordedAt), fiscalYearEnd(row.fiscalYear - 1)].filter((each) => each < day)
    if (await namedHolder(row, party, earlier)) return true
    const unit = await rowById(db, 'unit', row.unitId)
    const ids = pluckIds((await findOfficialsByName(db, unit?.provinceId ?? null, [name])).get(name) ?? [])
    const timelineOf = await loadServiceTimelines(db, ids, 'expected')
    const days = ids.map((id) => findDepartureDate(timelineOf(id), {since: bangkokDay(row.recordedAt), awayFrom: unit}))
    return days.length > 0 && days.every((each) => each !== null && each <= day)
  }

  /**
   * Returns replacement names and positions for the signers of a draft agreement, taken from the current post holders.
   * A signer is replaced if the name is blank, the person has left, or the stated position is wrong.
   */
  async function newNames(row: AgreementTable) {
    const names: Partial<Record<`${AgreementParty}${'Name' | 'Post'}`, string>> = {}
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

  /**
   * Lists the reasons why a draft performance agreement cannot be signed, such as a closed unit or a party who has
   * left. `days` gives each party's signature date, and defaults to today.
   */
  async function problems(row: AgreementTable, days = {maker: today, receiver: today}): Promise<Problem[]> {
    const closedOn = (await rowById(db, 'unit', row.unitId))?.closedOn
    if (closedOn && closedOn <= days.maker) return [{field: '', message: {key: 'agreement.problem.unitClosed'}}]
    if ((await findExpectedLeaverIds(db, [row.officialId], fiscalYearStart(row.fiscalYear))).size > 0)
      return [{field: '', message: {key: 'agreement.problem.makerGone'}}]
    const names = []
    for (const party of parties) if (await hasLeft(row, party, days[party])) names.push(row[`${party}Name`])
    return names.map((name) => ({field: '', message: {key: 'agreement.problem.formerParty', values: {name}}}))
  }

  return {of, hasLeft, isIncoming, newNames, problems}
}

/** Returns the role that signs as a unit's head: the unit head or, as in the Provincial Office, its Chief. */
async function findHeadRole(deps: Deps, db: Reader, unitId: string): Promise<Office> {
  for (const office of headRoles)
    if ((await listSignatories(deps, db, unitId, office, deps.clock.today())).length > 0) return office
  return 'unit-head'
}

const signatureStep = (office: Office) => ({office, kind: 'signature' as const})

/**
 * The approval routes for signing an agreement. An official signs their own agreement by submitting it, so that
 * signature is not a step in any route.
 */
export const agreementSigningRoutes: [ApprovalRouteTemplate, ...ApprovalRouteTemplate[]] = [
  {
    id: 'unit-head-governor',
    label: 'agreement.route.governor',
    steps: [signatureStep('unit-head'), signatureStep('governor')],
  },
  {
    id: 'head-of-office-governor',
    label: 'agreement.route.governor',
    steps: [signatureStep('head-of-office'), signatureStep('governor')],
  },
  {id: 'governor', label: 'agreement.route.outside', steps: [signatureStep('governor')]},
  {id: 'unit-head', label: 'agreement.route.head', steps: [signatureStep('unit-head')]},
  {id: 'head-of-office', label: 'agreement.route.head', steps: [signatureStep('head-of-office')]},
]

export async function chooseAgreementSigningRoute(deps: Deps, db: Reader, of: AgreementKey): Promise<string> {
  const {side} = getFrameworkVersion(of.framework, of.fiscalYear).receiver
  if (side === 'outside') return 'governor'
  const office = await findHeadRole(deps, db, of.unitId)
  return side === 'governor' ? `${office}-governor` : office
}
