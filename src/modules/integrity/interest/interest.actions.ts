import {type Ability, can, type Reader, type Tx} from '#core'
import {notFound} from '#lib'
import {postsHeldOn, provinceOfUnit} from '#modules/personnel'
import {attachAll} from '#services/files'
import type {Day} from '#thai'
import {field, type Input, type Upload, type Versioned} from '#web'
import {agencyField, files, type ReasonInput} from '../gift/gift.fields.ts'
import {type Change, requireOpen} from '../record-changes.ts'
import {interests, ownInterests, postChanges} from './interest.store.ts'
import {
  awaitsDeclaration,
  holders,
  interestPath,
  interestSubject,
  natures,
  postChangePath,
  postChangeSubject,
} from './interest.ts'
import type {InterestTable, PostChangeTable} from './tables.ts'

/**
 * The declaration date field. Only HR sees it, to copy the date from a paper declaration; officials cannot choose the
 * date of their own declaration.
 */
export const declaredOn = field.actDay({optional: true, help: 'interest.declaredOnHelp'})

export const interestFields = {
  party: field.text(240),
  nature: field.radios(natures, 'interest.nature'),
  heldBy: field.radios(holders, 'interest.heldBy'),
  agencyId: agencyField([]),
  words: field.textarea(1000, {optional: true}),
}
type InterestInput = Input<typeof interestFields>

export const endFields = {givenUpOn: field.actDay(), reason: field.textarea(1000)}
type EndInput = Versioned<typeof endFields>

export const noticeFields = {naccLetter: field.text(120), naccToldOn: field.actDay(), files}
type NoticeInput = Versioned<typeof noticeFields>

/**
 * Loads an official whose private interests the user may read.
 * @throws Refusal not-found otherwise.
 */
export async function holderOf(db: Reader, ability: Ability, officialId: string, today: Day) {
  const [held] = await postsHeldOn(db, [officialId], today)
  const holder = held && {officialId: held.officialId, name: held.name, unitId: await provinceOfUnit(db, held.agencyId)}
  if (!holder || !can(ability, 'read', interestSubject, holder)) throw notFound()
  return holder
}

export async function declareInterest(
  tx: Tx,
  holderId: string,
  input: InterestInput & {declaredOn?: Day | null},
): Promise<string> {
  const {officialId, unitId} = await holderOf(tx.db, tx.ability, holderId, tx.today)
  return interests.add(tx, 'declare', {...input, officialId, unitId, declaredOn: input.declaredOn ?? tx.today})
}

const end: Change<InterestTable, 'Interest'> = {
  action: 'declare',
  isOpen: ({givenUpOn, withdrawnOn}) => !givenUpOn && !withdrawnOn,
}

export const interestChanges = {subject: interestSubject, words: 'interest', address: interestPath, all: {end}} as const

export async function giveUpInterest(tx: Tx, id: string, {givenUpOn, reason, version}: EndInput): Promise<void> {
  const interest = requireOpen(end, await interests.lockForUpdate(tx, id, end.action, version))
  await interests.change(tx, interest, {givenUpOn}, 'given-up', {reason})
}

const untoldIn = (state: PostChangeTable['state']) => (change: PostChangeTable) =>
  change.state === state && change.naccToldOn === null

const all = {
  declaration: {action: 'declare', isOpen: awaitsDeclaration},
  notice: {action: 'notify', isOpen: untoldIn('standing')},
  correction: {action: 'correct', isOpen: ({declaredOn, naccToldOn}) => Boolean(declaredOn ?? naccToldOn)},
  waiver: {action: 'waive', isOpen: untoldIn('standing')},
  revival: {action: 'waive', isOpen: untoldIn('waived')},
} satisfies Record<string, Change<PostChangeTable, 'PostChange'>>

export const postChangeSteps = {subject: postChangeSubject, words: 'postChange', address: postChangePath, all} as const

const lockFor = async (tx: Tx, name: keyof typeof all, id: string, version: number) =>
  requireOpen<PostChangeTable>(all[name], await postChanges.lockForUpdate(tx, id, all[name].action, version))

const attach = (tx: Tx, {id, unitId}: PostChangeTable, files: Upload[]) =>
  attachAll(tx, files, {subject: postChangeSubject, subjectId: id, unitId})

export const partiesHeld = async (db: Reader, {officialId}: PostChangeTable): Promise<string[]> =>
  (await ownInterests(db, [officialId])).filter(({givenUpOn}) => givenUpOn === null).map(({party}) => party)

export async function affirmInterests(
  tx: Tx,
  id: string,
  files: Upload[],
  version: number,
  declaredOn = tx.today,
): Promise<void> {
  const change = await lockFor(tx, 'declaration', id, version)
  const after = {parties: await partiesHeld(tx.db, change)}
  await postChanges.change(tx, change, {declaredOn}, 'declared', {after})
  await attach(tx, change, files)
}

export async function recordNotice(tx: Tx, id: string, {version, files, ...input}: NoticeInput): Promise<void> {
  const change = await lockFor(tx, 'notice', id, version)
  await postChanges.change(tx, change, input, 'notified')
  await attach(tx, change, files)
}

/**
 * Waives a position change because HR finds that the position is not NACC-designated, or revives it because the
 * position is designated after all.
 */
export async function restate(tx: Tx, name: 'waiver' | 'revival', id: string, {reason, version}: ReasonInput) {
  const [state, verb] = name === 'waiver' ? (['waived', 'waived'] as const) : (['standing', 'revived'] as const)
  await postChanges.change(tx, await lockFor(tx, name, id, version), {state}, verb, {reason})
}
