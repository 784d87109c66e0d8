// Determines whose signature may be recorded from paper. Every form that accepts a signer's name uses these checks.
import type {Actor, Alert, AlertValue, Deps, Office, Reader} from '#core'
import type {Message} from '#lib'
import {excludeDepartedOfficials} from '#services/accounts'
import {type Day, isSameName, mentionsName, normalisePersonName} from '#thai'
import {findPeopleNamedInText} from './signer.store.ts'

export type PersonIdentity = {name: string; accountId?: string | null; officialId?: string | null}

/**
 * A person who may sign. `id` is the account id, or else the official id. `mandate` is set if the person signs on
 * behalf of the office holder. `isByConcernedUnits` marks a delegation that covers only some agencies; such a signer is
 * no evidence of who held the office on that date.
 */
export type AuthorisedSigner = PersonIdentity & {
  id: string | null
  office?: Office
  mandate?: object | null
  isByConcernedUnits?: true
}

/**
 * The user who records a document, and the dependencies needed to check its signer. Inside a transaction, `db` is the
 * transaction's connection.
 */
export type SignerCheckContext = Pick<Deps, 'abilityOf' | 'modules' | 'clock'> & {db: Reader; actor: Actor}

/** The people who have an interest in a document, and the details that a second person needs to verify its scan. */
export type DocumentInterestedParties = {
  /**
   * The people whom the document concerns. They may neither sign nor verify it, and if they record it, a second person
   * must verify it.
   */
  concerned?: readonly PersonIdentity[]
  /**
   * The people who appear in a list in the document. They may not sign it, and need a second person if they record it.
   * Unlike the people in `concerned`, they may verify the scan: a salary round lists every possible verifier, so no one
   * else would be left.
   */
  listed?: readonly PersonIdentity[]
  /**
   * True if the document concerns the recording user's pay or their own unit's duty, so that a second person must
   * verify it.
   */
  isOwnMatter?: boolean
  /** The alert raised on the record if the document takes effect without a second person. */
  alert?: Alert | undefined
  /** The details entered in addition to the signer and date. */
  facts?: {
    /** A message key. */
    label: string
    value: AlertValue
    /** If true, this detail is also shown to users who may not open the scan. */
    isPublic?: boolean
    /**
     * True if this detail only repeats part of `document`. A new release can add such a detail without making the forms
     * that await verification look changed.
     */
    repeatsDocument?: boolean
  }[]
  /** The text that the user claims was signed, as the view model of `partials/paper/document`. */
  document?: object
  /**
   * The existing record on which the pending scan verification is shown. Needed when the form itself creates the signed
   * record, which does not exist until the scan is verified. Access to the existing record's files must be as
   * restricted as the scan requires.
   */
  about?: {subject: string; subjectId: string; href: string}
}

export type SigningPolicy = DocumentInterestedParties & {
  /** Lists the people authorised to sign on a date, the usual signer first. */
  holders(day: Day): Promise<AuthorisedSigner[]>
  /** If the head of this agency on that date is unknown, any of its officials is accepted as an unverified signer. */
  agencyId?: string | undefined
  /**
   * Lets an authorised signer enter their own paper signature. Meant for documents that make no decision about anyone
   * else.
   */
  allowsTypist?: boolean
  /** Accepts an official without signing authority as an unverified signer, instead of rejecting the name. */
  allowsPowerless?: boolean
  /**
   * True if an authority outside the province signs, so that a name missing from the personnel register raises no
   * alert.
   */
  isOutside?: boolean
}

export function isSamePerson(one: PersonIdentity, other: PersonIdentity): boolean {
  if (one.accountId && one.accountId === other.accountId) return true
  return one.officialId && other.officialId ? one.officialId === other.officialId : isSameName(one.name, other.name)
}

const listInterestedPeople = ({concerned = [], listed = []}: DocumentInterestedParties) => [...concerned, ...listed]

export const hasInterestInDocument = (actor: PersonIdentity, stake: DocumentInterestedParties): boolean =>
  stake.isOwnMatter === true || listInterestedPeople(stake).some((each) => isSamePerson(each, actor))

/**
 * Returns an error if the signer is the recording user or an interested person, regardless of signing authority.
 * `isSigner` tests whether a person is the signer.
 */
export function findSignerConflict(
  actor: Actor,
  power: Omit<SigningPolicy, 'holders'>,
  isSigner: (person: PersonIdentity) => boolean,
): Message | null {
  if (!power.allowsTypist && isSigner(actor)) return {key: 'paperRecord.signer.typist'}
  return listInterestedPeople(power).some(isSigner) ? {key: 'paperRecord.signer.concerned'} : null
}

/**
 * The result of looking up a signer. With neither `holder` nor `problem`, the name is accepted as unverified.
 * `isOutsider` means that an unknown name was expected, because an outside authority signs.
 */
export type SignerIdentification = {holder?: AuthorisedSigner; problem?: Message; isOutsider?: boolean}

/** Identifies the person behind an entered name, and checks that they were authorised to sign on that date. */
export async function identifySigner(
  typing: SignerCheckContext,
  power: SigningPolicy,
  typed: string,
  day: Day,
): Promise<SignerIdentification> {
  if (normalisePersonName(typed) === '') return {problem: {key: 'paperRecord.signer.noName'}}
  const {actor, db, clock} = typing
  const isNamed = ({name}: PersonIdentity) => mentionsName(typed, name)
  const holders = await power.holders(day)
  const exact = holders.find(({name}) => isSameName(name, typed))
  const known = exact ? [] : await findPeopleNamedInText(db, typed, day)
  // The document may show a former name of the signer.
  const renamed = known.length === 1 ? holders.find((each) => isSamePerson(each, known[0]!)) : undefined
  const holder = exact ?? holders.find(isNamed) ?? renamed
  const meant: PersonIdentity[] = holder ? [holder, ...known] : known
  const isSigner = (person: PersonIdentity) =>
    (!exact && isNamed(person)) || meant.some((each) => isSamePerson(each, person))
  // Mukda may have no record of who held the office on the signing date. Today's office holder may then already have
  // been in office, and is treated as a possible signer.
  const tookOfficeUnseen =
    holders.every((each) => each.isByConcernedUnits) && (await power.holders(clock.today())).some(isNamed)
  const problem = findSignerConflict(
    actor,
    {...power, ...(!holder && !tookOfficeUnseen && {allowsTypist: false})},
    isSigner,
  )
  if (problem) return {problem}
  if (holder) return {holder}
  if (known.length === 0) return {isOutsider: power.isOutside === true}
  if (power.allowsPowerless || tookOfficeUnseen) return {}
  if ((await excludeDepartedOfficials(typing, db, known, day)).length === 0)
    return {problem: {key: 'paperRecord.signer.departed', values: {day}}}
  const isHeadUnknown = holders.every(({office}) => office === 'governor' || office === 'deputy-governor')
  const mayHaveHeaded = isHeadUnknown && known.some(({unitIds}) => unitIds.includes(power.agencyId ?? ''))
  if (mayHaveHeaded) return {}
  const key = holders.length > 0 ? 'paperRecord.signer.powerless' : 'paperRecord.signer.powerlessAlone'
  return {problem: {key, values: {day, names: [...new Set(holders.map(({name}) => name))].join(', ')}}}
}
