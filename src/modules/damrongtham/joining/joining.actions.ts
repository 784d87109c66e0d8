// Joins several matters about the same problem to one main matter (the 'leading matter'), which staff then process on
// behalf of the whole group. Nothing can be joined to a matter that is itself joined, so there are no chains or cycles.

import type {Reader, Tx} from '#core'
import {conflict, invalid, invalidField, type Keys, type Problem, pluckIds} from '#lib'
import {lockProvince} from '#modules/personnel'
import {cleanText, type Day} from '#thai'
import {buildFieldError} from '#web/fields'
import {barPeopleFromMatter} from '../concern/concern.actions.ts'
import {listMatterAccessExclusions} from '../concern/concern.store.ts'
import {selectExistingDisputeIds} from '../consumer/consumer.store.ts'
import {isMatterAwaitingCommittee} from '../field/committee-withdrawal.ts'
import {listMatterReferrals, referralEntity} from '../link/link.store.ts'
import {isDraftReferral} from '../link/link.ts'
import {refreshMatterState} from '../link/lock.ts'
import {listMattersByNumber} from '../list/list.store.ts'
import {parseMatterNumber} from '../list/list.ts'
import {listMatterNotes, matters} from '../matter/matter.store.ts'
import {isMatterOpen, type MatterState, matterNumber} from '../matter/matter.ts'
import {isSamePetitioner} from '../matter/petitioner.ts'
import type {MatterTable} from '../matter/tables.ts'
import {voidMatterResultNotifications} from '../notification/notification.actions.ts'
import {findResultNotification} from '../notification/notification.store.ts'
import {redactPetitionersInOutgoingTexts} from '../petitioner/petitioner.actions.ts'
import {listJoinedPetitioners} from '../petitioner/petitioner.store.ts'
import {updateMatterTimelines, validateMatterActionDate} from '../report/timeline.store.ts'
import {listVisibleJoinedMatters, listVisibleMattersByIds} from './joining.store.ts'

/**
 * The matters selected for joining: `ids` are the ticked matters, and `numbers` is the raw text with further matter
 * numbers.
 */
type JoinSelection = {ids: string[]; numbers?: string; joinedOn?: Day | null}

export const maxJoinedMatters = 200

/** Whether a matter can be joined to another. A matter that has gone to an agency or has ended cannot. */
export const isMatterJoinable = ({state}: {state: MatterState}): boolean => state === 'new' || state === 'ours'

/**
 * Whether other matters can be joined to this matter. The matter must be open, and its petitioner must not have been
 * notified of a result yet. Joined matters share one result, and an existing result was not written for petitioners who
 * join later.
 */
export const acceptsJoinedMatters = async (db: Reader, matter: MatterTable): Promise<boolean> =>
  isMatterOpen(matter) && (await findResultNotification(db, matter.id)) === undefined

/**
 * Validates the matters that were ticked or entered by number, and returns the IDs to join.
 * @throws Refusal invalid
 */
async function resolveMattersToJoin(
  {db, ability, today}: Tx,
  main: MatterTable,
  chosen: JoinSelection,
): Promise<string[]> {
  const ticked = chosen.ids
  const typed = cleanText((chosen.numbers ?? '').replace(/\s*\/\s*/g, '/').replace(/[\s,;]+/g, ' '))
    .split(' ')
    .filter(Boolean)
  if (ticked.length + typed.length === 0) throw invalidField('numbers', 'desk.problem.noneChosen')
  if (ticked.length + typed.length > maxJoinedMatters)
    throw invalidField('numbers', 'form.tooMany', {max: maxJoinedMatters})
  const numbers = typed.flatMap((text) => parseMatterNumber(text) ?? [])
  const byNumber = numbers.length > 0 ? await listMattersByNumber(db, ability, numbers) : []
  const all = [...byNumber, ...(await listVisibleMattersByIds(db, ability, ticked))]
  const alreadyJoined = new Set((await listVisibleJoinedMatters(db, ability, main.id)).map(({id}) => id))
  const fresh = all.filter(({id}) => id !== main.id && !alreadyJoined.has(id))
  const isFound = (number: ReturnType<typeof parseMatterNumber>) =>
    number && byNumber.some((row) => matterNumber(row) === matterNumber(number))
  const numberProblems = (key: string, wrong: string[]): Problem[] =>
    wrong.length > 0
      ? [buildFieldError('numbers', `desk.problem.${key}`, {number: wrong.join(', ').slice(0, 300)})]
      : []
  // A consumer dispute cannot be joined, because its own deadlines would silently stop being tracked.
  const disputes = new Set((await selectExistingDisputeIds(db, pluckIds(fresh)).execute()).map(({id}) => id))
  const problems = [
    ...numberProblems(
      'noSuchNumber',
      typed.filter((text) => !isFound(parseMatterNumber(text))),
    ),
    ...numberProblems('notJoinable', fresh.filter((row) => !isMatterJoinable(row)).map(matterNumber)),
    ...numberProblems(
      'hasDispute',
      fresh.filter((row) => isMatterJoinable(row) && disputes.has(row.id)).map(matterNumber),
    ),
  ]
  for (const matter of [main, ...fresh])
    if (!problems.some(({field}) => field === 'joinedOn'))
      problems.push(...(await validateMatterActionDate({db, today}, matter, 'joinedOn', chosen.joinedOn)))
  if (problems.length > 0) throw invalid(problems)
  if (fresh.length === 0) throw invalidField('numbers', 'desk.problem.noneChosen')
  return [...new Set(pluckIds(fresh))]
}

/**
 * Joins the selected matters to a leading matter. If any matter cannot be joined, none is.
 * @throws Refusal forbidden; invalid; conflict
 */
export async function joinMatters(
  tx: Tx,
  keys: Keys,
  {id, unitId}: Pick<MatterTable, 'id' | 'unitId'>,
  chosen: JoinSelection,
) {
  await lockProvince(tx.db, unitId)
  const main = await matters.lockForUpdate(tx, id, 'edit', null)
  if (main.state === 'joined') throw conflict('desk.problem.isJoined')
  if (!(await acceptsJoinedMatters(tx.db, main))) throw conflict('desk.problem.hasEnded')
  const ids = await resolveMattersToJoin(tx, main, chosen)
  const joinedOn = chosen.joinedOn ?? tx.today
  let {urgent} = main
  for (const each of ids) {
    const other = await matters.lockForUpdate(tx, each, 'edit', null)
    if (!isMatterJoinable(other)) throw conflict('refusal.changed')
    if (await isMatterAwaitingCommittee(tx.db, each))
      tx.ask?.({key: 'desk.joining.leavesCommittee', values: {number: matterNumber(other)}})
    urgent = Math.max(urgent, other.urgent)
    await voidMatterResultNotifications(tx, each)
    for (const {id: own} of await listVisibleJoinedMatters(tx.db, tx.ability, each))
      await matters.change(tx, await matters.locked(tx, own, null), {joinedToId: id}, 'joined')
    await matters.change(tx, other, {state: 'joined', joinedToId: id}, 'joined', {after: {joinedOn}})
  }
  await updateMatterTimelines(tx, ids, joinedOn)
  const changed = urgent > main.urgent ? await matters.update(tx, main, {urgent}) : {}
  matters.tell(tx, main, 'gathered', {...changed, after: {...changed.after, joinedCount: ids.length}})
  await redactPetitionersInOutgoingTexts(tx, keys, main)
}

/**
 * Separates a matter from the main matter to which it was joined.
 * @throws Refusal forbidden; invalid; conflict
 */
export async function separateMatter(tx: Tx, id: string, reason: string, partedOn: Day): Promise<void> {
  const matter = await matters.lockForUpdate(tx, id, 'edit', null)
  if (matter.state !== 'joined') throw conflict('desk.problem.notJoined')
  const problems = await validateMatterActionDate(tx, matter, 'partedOn', partedOn)
  if (problems.length > 0) throw invalid(problems)
  await detachJoinedMatter(tx, matter, {reason, after: {partedOn}})
  await updateMatterTimelines(tx, [id], partedOn)
}

/**
 * Separates a petition (matter) from the main petition that it was joined to, and voids the result that it took from
 * there. Its state becomes `ours` if it was already triaged, and otherwise `new`. The caller must hold the lock on the
 * petition.
 */
export async function detachJoinedMatter(
  tx: Tx,
  matter: MatterTable,
  more: {reason?: string; after?: {partedOn: Day}} = {},
): Promise<void> {
  const notes = await listMatterNotes(tx.db, matter.id)
  const wasSorted = notes.some(({kind}) => kind === 'sorted')
  // The separated matter keeps the notifications sent to its petitioner, which may describe the main matter. Copy the
  // group's access bars, so that people excluded from the main matter cannot read those notifications.
  if (notes.some(({kind}) => kind === 'told'))
    await barPeopleFromMatter(tx, matter, await listMatterAccessExclusions(tx.db, matter.id))
  await voidMatterResultNotifications(tx, matter.id)
  await matters.change(tx, matter, {state: wasSorted ? 'ours' : 'new', joinedToId: null}, 'parted', more)
}

/**
 * Chooses a new main matter for a group of joined matters when the petitioner withdraws the current main matter. The
 * earliest matter from a different petitioner takes over. Other matters from the withdrawing petitioner stay joined to
 * the withdrawn matter. The caller must have locked `matter`.
 */
export async function chooseNewMainJoinedMatter(
  tx: Tx,
  keys: Keys,
  matter: MatterTable,
  onDay = tx.today,
): Promise<void> {
  const all = await listJoinedPetitioners(tx.db, keys, matter)
  const own = all.find(({matterId}) => matterId === matter.id)
  const [newLeadId, ...otherIds] = all.flatMap((each) =>
    each === own || (own && isSamePetitioner(own, each)) ? [] : each.matterId,
  )
  if (newLeadId === undefined) return
  const newLead = await matters.locked(tx, newLeadId, null)
  // The group's new main matter inherits the referrals and notifications of the withdrawn matter, so the same people
  // must be barred from it.
  await barPeopleFromMatter(tx, newLead, await listMatterAccessExclusions(tx.db, matter.id))
  const state = matter.state === 'new' ? 'new' : 'ours'
  const sorting = {topic: newLead.topic ?? matter.topic, urgent: Math.max(newLead.urgent, matter.urgent)}
  await matters.change(tx, newLead, {state, joinedToId: null, ...sorting}, 'took-lead')
  await updateMatterTimelines(tx, [newLeadId], onDay)
  for (const id of otherIds)
    await matters.change(tx, await matters.locked(tx, id, null), {joinedToId: newLeadId}, 'joined')
  if (matter.state === 'closed') await voidMatterResultNotifications(tx, newLeadId)
  for (const link of await listMatterReferrals(tx.db, matter.id)) {
    const isOthers = [newLeadId, ...otherIds].includes(link.originId)
    // Move the referrals to the new lead matter, except unsigned drafts written for the withdrawn matter. A referral
    // that was already sent for that matter is moved without the petitioner's name.
    if (link.past === 1 || (!isOthers && isDraftReferral(link))) continue
    const origin = isOthers ? {} : {originId: newLeadId, informant: 'blank' as const}
    await referralEntity.change(tx, link, {matterId: newLeadId, ...origin}, 'followed')
  }
  if (state === 'ours') await refreshMatterState(tx, newLeadId)
}
