// Determines whose signature may be recorded from paper. Every form that accepts a signer's name uses these checks.
//
// To guard an action that one person must not take alone:
// - Say who may sign in `power` of the `PaperActionHandler`, with `createApprovalSigningPolicyLoader`,
//   `buildSigningPolicyForOffices` or its own `holders`. Offer those signers with `createSignerSuggestions`.
// - To require a second person, set `concerned` or `isOwnMatter` in that power, or in `stake` of the `ApprovalKind`.
//   Add the action to `test/services/from-paper/smallest-office.http.test.ts`.
// - To raise an alert instead, set `alert` in the same place. Any other event can also have an `alert`. Oversight
//   officers who cannot read the record still read the alert's sentence.
// - A record that stores its signer itself calls `recordSignatureWithoutPageNotice` and `withdrawSignatures`, and shows
//   `loadSignerNotes` on its page.
//
// An entry that needs a second person is rolled back, and its form is submitted again after the confirmation. The entry
// must therefore come from a form, not a job, and its `facts` must be the same both times. If the form creates the
// signed record, `about` must name a record that already exists.
import type {Actor, Alert, AlertValue, Deps, MandateKind, Office, Reader} from '#core'
import type {Message} from '#lib'
import {excludeDepartedOfficials} from '#services/accounts'
import {type Day, isSameName, mentionsName, normalisePersonName} from '#thai'
import {findPeopleNamedInText} from './signer.store.ts'

export type PersonIdentity = {name: string; accountId?: string | null; officialId?: string | null}

/**
 * A person who may sign a document. `id` is their account ID, or else their official ID. `mandate` is set if they sign
 * on behalf of the office holder. `isByConcernedUnits` means that this delegation covers only some agencies. Such a
 * signer must not be used to infer who held the office.
 */
export type AuthorisedSigner = PersonIdentity & {
  id: string | null
  office?: Office
  mandate?: {kind: MandateKind} | null
  /** The position and capacity, in Thai, that tell this signer from the others in a form. */
  post?: string
  isByConcernedUnits?: true
}

/**
 * The user who records a document, and the dependencies needed to check its signer. Inside a transaction, `db` is the
 * transaction's connection.
 */
export type SignerCheckContext = Pick<Deps, 'abilityOf' | 'modules' | 'clock'> & {db: Reader; actor: Actor}

/**
 * Describes who has a personal interest in a signed paper document, which limits who may sign or verify it. Also holds
 * the details that a second user checks against the scan.
 */
export type DocumentInterestedParties = {
  /**
   * The people whom the document concerns. They may neither sign nor verify it, and if they record it, a second person
   * must verify it.
   */
  concerned?: readonly PersonIdentity[]
  /**
   * The people who appear in a list within the document, such as the officials in a salary round. They may not sign it,
   * and if one of them records it, a second person must verify it. Unlike those in `concerned`, they may be that second
   * person. Otherwise nobody could verify a salary round, which lists every possible verifier.
   */
  listed?: readonly PersonIdentity[]
  /**
   * True if the user who records the document has a stake in it: it concerns their own pay, or a duty of their own
   * unit. A second person must then verify it.
   */
  isOwnMatter?: boolean
  /**
   * The alert to raise if the paper document takes effect without a second person having checked it against its scan.
   */
  alert?: Alert | undefined
  /** What the user entered about the paper document besides its signer and date, as labelled values. */
  facts?: {
    /** A message key. */
    label: string
    value: AlertValue
    /** If true, this detail is also shown to users who may not open the scan. */
    isPublic?: boolean
    /**
     * True if this detail already appears in `document`. It is then ignored when checking whether a form that awaits
     * verification has changed. A new Mukda release can therefore add such details safely.
     */
    repeatsDocument?: boolean
  }[]
  /** The text that the user claims was signed, as the view model of `partials/paper/document`. */
  document?: object
  /**
   * The record whose page shows that a scan is awaiting verification. Set it if the form creates a new record, because
   * that record does not exist until the scan is verified. Choose a record whose files only people who may see the scan
   * can open.
   */
  about?: {subject: string; subjectId: string; href: string}
}

export type SigningPolicy = DocumentInterestedParties & {
  /** Lists the people authorised to sign on a date, the usual signer first. */
  holders(day: Day): Promise<AuthorisedSigner[]>
  /** Finds the name that the document's printout bears, or would bear on a date. A form proposes this signer. */
  findExpectedName?: ((day: Day) => Promise<string | null | undefined>) | undefined
  /**
   * The agency whose head should sign. If Mukda does not know who headed it on the signing date, any official of the
   * agency is accepted, and the signer is marked as unverified.
   */
  agencyId?: string | undefined
  /**
   * Allows the person who signed a paper document to also be the user who enters it in Mukda. Set it only for documents
   * that decide nothing about other people.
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
 * The result of looking up the name entered as a paper document's signer. `holder` is the authorised signer who was
 * found, and `problem` is a reason to reject the name. If neither is set, the name is accepted as unverified.
 * `isOutsider` means that an outside authority signs, so an unknown name is expected.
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
