// Determines whose signature may be recorded from paper. Every form and import that states a signer uses these checks.
//
// To guard an action that one person must not take alone:
// - To require a second person, set `concerned` or `isOwnMatter` in the `power` of its `SignatureHandler`, or in `stake`
//   of the `ApprovalKind`. Add the action to `test/services/signatures/smallest-office.http.test.ts`.
// - To raise an alert instead, set `alert` in the same place. Any other event can also have an `alert`. Oversight
//   officers who cannot read the record still read the alert's sentence.
//
// An entry that needs a second person is rolled back, and its form is submitted again after the confirmation. The entry
// must therefore come from a form, not a job, and its `facts` must be the same both times. If the form creates the
// signed record, `about` must name a record that already exists.
import type {Actor, Alert, AlertValue, Deps, Office, Reader} from '#core'
import {idPattern, type Message} from '#lib'
import {excludeDepartedOfficials} from '#services/accounts'
import {type Day, isSameName, mentionsName, normalisePersonName} from '#thai'
import {findPeopleNamedInText} from './signer.store.ts'
import {listSigners, type Signer, type SignerQuery} from './signers.ts'

export type PersonIdentity = {name: string; accountId?: string | null; officialId?: string | null}

/**
 * A person whom a policy lets sign: a `Signer`, or somebody whom only a module knows, such as a committee's chair.
 * `choice` identifies the person in a form, if the name does not.
 */
export type AuthorisedSigner = PersonIdentity &
  Partial<Pick<Signer, 'office' | 'capacity' | 'mandate' | 'lines' | 'isByConcernedUnits'>> & {
    id: string | null
    choice?: string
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
  /** True for a letter that an agency sends to the office. Its signer may be unknown, which raises no alert. */
  isFromAgency?: boolean
  /** Refuses every signer who is not among the `holders`. Set it for a document whose signature Mukda prints. */
  isListOnly?: boolean
  /** The office in whose name an unlisted person signs. Set it if the lines under that signature are printed. */
  signsFor?: {office: Office; unitId: string}
}

/** Builds the policy for a matter that the holders of offices sign, or those who have a mandate from them. */
export const buildSigningPolicyForOffices = (
  context: SignerCheckContext,
  {unitId, ...query}: Omit<SignerQuery, 'unitId'> & {unitId: string | null},
): SigningPolicy => ({
  agencyId: (query.offices?.includes('unit-head') && unitId) || undefined,
  holders: (day) => listSigners(context, context.db, {...query, unitId: unitId ?? ''}, day),
})

/**
 * Builds the signing policy for a document that a unit's head normally signs. The holders of the higher positions in
 * `above` may also sign it.
 */
export async function loadUnitHeadSigningPolicy(
  typing: SignerCheckContext,
  unitId: string,
  matter: string,
  above: Office[] = [],
): Promise<SigningPolicy> {
  const unit = await typing.db
    .selectFrom('unit')
    .leftJoin('unit as parent', 'parent.id', 'unit.parentId')
    .select(['unit.kind', 'parent.kind as parentKind'])
    .where('unit.id', '=', unitId)
    .executeTakeFirst()
  const offices: Office[] = unit?.kind === 'province' ? ['governor'] : ['unit-head']
  if ([unit?.kind, unit?.parentKind].includes('provincial-office')) offices.push('head-of-office')
  return buildSigningPolicyForOffices(typing, {offices: [...offices, ...above], unitId, matter})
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

/** The error for a chosen signer who had no authority on the document's date. It names the people who had. */
export const buildNoAuthorityMessage = (signers: readonly {name: string | null; lines?: string[]}[]): Message => ({
  key: 'paperRecord.signer.noAuthority',
  values: {names: signers.map(({name, lines}) => name || lines?.at(-1)).join(', ') || '–'},
})

/** Identifies the person behind a choice or an entered name, and checks that they were authorised to sign on that date. */
export async function identifySigner(
  typing: SignerCheckContext,
  power: SigningPolicy,
  typed: string,
  day: Day,
): Promise<SignerIdentification> {
  const {actor, db, clock} = typing
  const isNamed = ({name}: PersonIdentity) => mentionsName(typed, name)
  const holders = await power.holders(day)
  const chosen = holders.find(({choice}) => choice === typed)
  if (!chosen && (power.isListOnly || idPattern.test(typed))) return {problem: buildNoAuthorityMessage(holders)}
  if (!chosen && normalisePersonName(typed) === '') return {problem: {key: 'paperRecord.signer.noName'}}
  const exact = chosen ?? holders.find(({name}) => isSameName(name, typed))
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
    !holder && holders.every((each) => each.isByConcernedUnits) && (await power.holders(clock.today())).some(isNamed)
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
