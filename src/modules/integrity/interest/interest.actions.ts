import {type Ability, can, type Reader, type Tx} from '#core'
import {notFound} from '#lib'
import {loadOfficialPositionsOnDate, provinceOfUnit} from '#modules/personnel'
import {attachUploads} from '#services/files'
import type {Day} from '#thai'
import {field, type Input, type Upload, type VersionedInput} from '#web'
import {type GiftReasonInput, giftFilesField, giverAgencyField} from '../gift/gift.fields.ts'
import {type IntegrityRecordChange, requireStateAllowsChange} from '../record-changes.ts'
import {interests, listInterestsOfOfficials, postChanges} from './interest.store.ts'
import {
  interestHolderTypes,
  interestPath,
  interestSubject,
  interestTypes,
  isAwaitingInterestDeclaration,
  postChangePath,
  postChangeSubject,
} from './interest.ts'
import type {InterestTable, PostChangeTable} from './tables.ts'

/**
 * The declaration date field. Only HR sees it, to copy the date from a paper declaration; officials cannot choose the
 * date of their own declaration.
 */
export const declarationDateField = field.actDay({optional: true, help: 'interest.declaredOnHelp'})

export const interestFields = {
  party: field.text(240),
  nature: field.radios(interestTypes, 'interest.nature'),
  heldBy: field.radios(interestHolderTypes, 'interest.heldBy'),
  agencyId: giverAgencyField([]),
  words: field.textarea(1000, {optional: true}),
}
type InterestInput = Input<typeof interestFields>

export const interestDivestmentFields = {givenUpOn: field.actDay(), reason: field.textarea(1000)}
type EndInput = VersionedInput<typeof interestDivestmentFields>

export const naccNoticeFields = {naccLetter: field.text(120), naccToldOn: field.actDay(), files: giftFilesField}
type NoticeInput = VersionedInput<typeof naccNoticeFields>

/**
 * Loads an official whose private interests the user may read.
 * @throws Refusal not-found otherwise.
 */
export async function requireInterestHolder(db: Reader, ability: Ability, officialId: string, today: Day) {
  const [posting] = await loadOfficialPositionsOnDate(db, [officialId], today)
  const holder = posting && {
    officialId: posting.officialId,
    name: posting.name,
    unitId: await provinceOfUnit(db, posting.agencyId),
  }
  if (!holder || !can(ability, 'read', interestSubject, holder)) throw notFound()
  return holder
}

export async function declareInterest(
  tx: Tx,
  holderId: string,
  input: InterestInput & {declaredOn?: Day | null},
): Promise<string> {
  const {officialId, unitId} = await requireInterestHolder(tx.db, tx.ability, holderId, tx.today)
  return interests.add(tx, 'declare', {...input, officialId, unitId, declaredOn: input.declaredOn ?? tx.today})
}

const end: IntegrityRecordChange<InterestTable, 'Interest'> = {
  action: 'declare',
  isOpen: ({givenUpOn, withdrawnOn}) => !givenUpOn && !withdrawnOn,
}

export const interestActionDefinitions = {
  subject: interestSubject,
  words: 'interest',
  address: interestPath,
  all: {end},
} as const

export async function recordInterestDivestment(
  tx: Tx,
  id: string,
  {givenUpOn, reason, version}: EndInput,
): Promise<void> {
  const interest = requireStateAllowsChange(end, await interests.lockForUpdate(tx, id, end.action, version))
  await interests.change(tx, interest, {givenUpOn}, 'given-up', {reason})
}

const isUnnotifiedInState = (state: PostChangeTable['state']) => (change: PostChangeTable) =>
  change.state === state && change.naccToldOn === null

const all = {
  declaration: {action: 'declare', isOpen: isAwaitingInterestDeclaration},
  notice: {action: 'notify', isOpen: isUnnotifiedInState('standing')},
  correction: {action: 'correct', isOpen: ({declaredOn, naccToldOn}) => Boolean(declaredOn ?? naccToldOn)},
  waiver: {action: 'waive', isOpen: isUnnotifiedInState('standing')},
  revival: {action: 'waive', isOpen: isUnnotifiedInState('waived')},
} satisfies Record<string, IntegrityRecordChange<PostChangeTable, 'PostChange'>>

export const postChangeSteps = {subject: postChangeSubject, words: 'postChange', address: postChangePath, all} as const

const lockPostChangeForStep = async (tx: Tx, name: keyof typeof all, id: string, version: number) =>
  requireStateAllowsChange<PostChangeTable>(
    all[name],
    await postChanges.lockForUpdate(tx, id, all[name].action, version),
  )

const attach = (tx: Tx, {id, unitId}: PostChangeTable, files: Upload[]) =>
  attachUploads(tx, files, {subject: postChangeSubject, subjectId: id, unitId})

export const listCurrentInterestParties = async (db: Reader, {officialId}: PostChangeTable): Promise<string[]> =>
  (await listInterestsOfOfficials(db, [officialId])).filter(({givenUpOn}) => givenUpOn === null).map(({party}) => party)

export async function confirmDeclaredInterestsComplete(
  tx: Tx,
  id: string,
  files: Upload[],
  version: number,
  declaredOn = tx.today,
): Promise<void> {
  const change = await lockPostChangeForStep(tx, 'declaration', id, version)
  const after = {parties: await listCurrentInterestParties(tx.db, change)}
  await postChanges.change(tx, change, {declaredOn}, 'declared', {after})
  await attach(tx, change, files)
}

export async function recordNaccNotice(tx: Tx, id: string, {version, files, ...input}: NoticeInput): Promise<void> {
  const change = await lockPostChangeForStep(tx, 'notice', id, version)
  await postChanges.change(tx, change, input, 'notified')
  await attach(tx, change, files)
}

/**
 * Taking or leaving certain positions requires a notice and a declaration to the National Anti-Corruption Commission
 * (NACC). 'waiver' exempts this change of position, because HR found that the position is not one of those. 'revival'
 * cancels the exemption.
 */
export async function setNaccDeclarationExemption(
  tx: Tx,
  name: 'waiver' | 'revival',
  id: string,
  {reason, version}: GiftReasonInput,
) {
  const [state, verb] = name === 'waiver' ? (['waived', 'waived'] as const) : (['standing', 'revived'] as const)
  await postChanges.change(tx, await lockPostChangeForStep(tx, name, id, version), {state}, verb, {reason})
}
