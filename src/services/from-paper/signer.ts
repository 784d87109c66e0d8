// Whose signature may be recorded from paper. Every form that takes a signer's name asks here.
import type {Actor, Alert, AlertValue, Deps, Office, Reader} from '#core'
import type {Message} from '#lib'
import {withoutDeparted} from '#services/accounts'
import {type Day, isSameName, mentionsName, nameLetters} from '#thai'
import {peopleNamedIn} from './signer.store.ts'

export type Person = {name: string; accountId?: string | null; officialId?: string | null}

/**
 * `id`: that of his account, or else of his file. `mandate`: present if he only acts for the office.
 * `isByConcernedUnits`: the mandate covers only some agencies, so it does not show who held the office.
 */
export type Holder = Person & {id: string | null; office?: Office; mandate?: object | null; isByConcernedUnits?: true}

/** Who types, and what he reads through: inside a transaction `db` is the transaction's. */
export type Typing = Pick<Deps, 'abilityOf' | 'modules' | 'clock'> & {db: Reader; actor: Actor}

/** Who has an interest in a paper, and what a second person needs to compare it. */
export type Stake = {
  /** They neither sign nor compare it, and what they type waits for a second person. */
  concerned?: readonly Person[]
  /** The people of a list. The same holds for them, but they may compare it: a salary round lists every overseer. */
  listed?: readonly Person[]
  /** It is about the typist's pay or his own unit's duty, so it waits for a second person. */
  isOwnMatter?: boolean
  /** Raised on the record if the paper counts without a second person. */
  alert?: Alert | undefined
  /** What was typed beside signer and day. */
  facts?: {
    /** A message key. */
    label: string
    value: AlertValue
    /** The fact is shown even where the scan is not. */
    isPublic?: boolean
    /** The fact only repeats a part of `document`, so a release may add it without invalidating waiting comparisons. */
    repeatsDocument?: boolean
  }[]
  /** The text that is said to be signed, as the model of `partials/paper/document`. */
  document?: object
  /** Where the form creates the signed record: one that exists without it. Its files are as secret as the scan. */
  about?: {subject: string; subjectId: string; href: string}
}

export type Power = Stake & {
  /** Those who could sign on a day, the usual signer first. */
  holders(day: Day): Promise<Holder[]>
  /** While none of them is known, any official of this agency may have been its head. */
  agencyId?: string | undefined
  /** The typist may record his own signature, if he has the power: he decides nothing for anybody else by it. */
  allowsTypist?: boolean
  /** An official without the power is not refused, but unverified. */
  allowsPowerless?: boolean
  /** An authority beyond the province signs, so a name that the register lacks raises no alert. */
  isOutside?: boolean
}

export function isSamePerson(one: Person, other: Person): boolean {
  if (one.accountId && one.accountId === other.accountId) return true
  return one.officialId && other.officialId ? one.officialId === other.officialId : isSameName(one.name, other.name)
}

const interested = ({concerned = [], listed = []}: Stake) => [...concerned, ...listed]

export const isOwnMatter = (actor: Person, stake: Stake): boolean =>
  stake.isOwnMatter === true || interested(stake).some((each) => isSamePerson(each, actor))

/** Why somebody cannot be the signer, whatever power he has. `isHe` says whether the signer is that person. */
export function barOf(actor: Actor, power: Omit<Power, 'holders'>, isHe: (person: Person) => boolean): Message | null {
  if (!power.allowsTypist && isHe(actor)) return {key: 'paperRecord.signer.typist'}
  return interested(power).some(isHe) ? {key: 'paperRecord.signer.concerned'} : null
}

/** Without a `holder` and without a `problem`, the name is accepted as unverified. `isOutsider`: as expected. */
export type Identified = {holder?: Holder; problem?: Message; isOutsider?: boolean}

/** Finds out who a typed name is, and whether he could sign on that day. */
export async function identifySigner(typing: Typing, power: Power, typed: string, day: Day): Promise<Identified> {
  if (nameLetters(typed) === '') return {problem: {key: 'paperRecord.signer.noName'}}
  const {actor, db, clock} = typing
  const isNamed = ({name}: Person) => mentionsName(typed, name)
  const holders = await power.holders(day)
  const exact = holders.find(({name}) => isSameName(name, typed))
  const known = exact ? [] : await peopleNamedIn(db, typed, day)
  // the paper may bear a name that he has changed since
  const renamed = known.length === 1 ? holders.find((each) => isSamePerson(each, known[0]!)) : undefined
  const holder = exact ?? holders.find(isNamed) ?? renamed
  const meant: Person[] = holder ? [holder, ...known] : known
  const isHe = (person: Person) => (!exact && isNamed(person)) || meant.some((each) => isSamePerson(each, person))
  // records that begin after that day cannot say that today's holder was not in office then
  const tookOfficeUnseen =
    holders.every((each) => each.isByConcernedUnits) && (await power.holders(clock.today())).some(isNamed)
  const problem = barOf(actor, {...power, ...(!holder && !tookOfficeUnseen && {allowsTypist: false})}, isHe)
  if (problem) return {problem}
  if (holder) return {holder}
  if (known.length === 0) return {isOutsider: power.isOutside === true}
  if (power.allowsPowerless || tookOfficeUnseen) return {}
  if ((await withoutDeparted(typing, db, known, day)).length === 0)
    return {problem: {key: 'paperRecord.signer.departed', values: {day}}}
  const isHeadUnknown = holders.every(({office}) => office === 'governor' || office === 'deputy-governor')
  const mayHaveHeaded = isHeadUnknown && known.some(({unitIds}) => unitIds.includes(power.agencyId ?? ''))
  if (mayHaveHeaded) return {}
  const key = holders.length > 0 ? 'paperRecord.signer.powerless' : 'paperRecord.signer.powerlessAlone'
  return {problem: {key, values: {day, names: [...new Set(holders.map(({name}) => name))].join(', ')}}}
}
