// Joins several matters about the same problem to one leading matter, which is then processed for all of them. A joined
// matter never leads other matters, so there are no chains or cycles.
import type {Reader, Tx} from '#core'
import {conflict, idsOf, invalid, invalidField, type Keys, type Problem} from '#lib'
import {lockProvince} from '#modules/personnel'
import {cleanText, type Day} from '#thai'
import {problemAt} from '#web/fields'
import {addBars} from '../concern/concern.actions.ts'
import {barsOf} from '../concern/concern.store.ts'
import {disputeIds} from '../consumer/consumer.store.ts'
import {links, linksOf} from '../link/link.store.ts'
import {isDraft} from '../link/link.ts'
import {restand} from '../link/lock.ts'
import {numbered} from '../list/list.store.ts'
import {readNumber} from '../list/list.ts'
import {matters, notesOf} from '../matter/matter.store.ts'
import {isOpen, type MatterState, matterNumber} from '../matter/matter.ts'
import {isSamePerson} from '../matter/petitioner.ts'
import type {MatterTable} from '../matter/tables.ts'
import {petitionersWith} from '../petitioner/petitioner.store.ts'
import {recordStandings, validateActDay} from '../report/standing.store.ts'
import {lapseResultsOf} from '../telling/telling.actions.ts'
import {resultOf} from '../telling/telling.store.ts'
import {joinedTo, knownAs} from './joining.store.ts'

/**
 * The matters selected for joining: `ids` are the ticked matters, and `numbers` is the raw text with further matter
 * numbers.
 */
type Chosen = {ids: string[]; numbers?: string; joinedOn?: Day | null}

export const mostJoined = 200

/** Whether a matter can be joined to another. A matter that has gone to an agency or has ended cannot. */
export const mayBeJoined = ({state}: {state: MatterState}): boolean => state === 'new' || state === 'ours'

/**
 * Whether other matters can be joined to this matter. It must be open and have no notified result, because an earlier
 * result was not meant for later petitioners.
 */
export const takesOthers = async (db: Reader, matter: MatterTable): Promise<boolean> =>
  isOpen(matter) && (await resultOf(db, matter.id)) === undefined

/**
 * Validates the matters that were ticked or entered by number, and returns the IDs to join.
 * @throws Refusal invalid
 */
async function chosenIn({db, ability, today}: Tx, main: MatterTable, chosen: Chosen): Promise<string[]> {
  const ticked = chosen.ids
  const typed = cleanText((chosen.numbers ?? '').replace(/\s*\/\s*/g, '/').replace(/[\s,;]+/g, ' '))
    .split(' ')
    .filter(Boolean)
  if (ticked.length + typed.length === 0) throw invalidField('numbers', 'desk.problem.noneChosen')
  if (ticked.length + typed.length > mostJoined) throw invalidField('numbers', 'form.tooMany', {max: mostJoined})
  const numbers = typed.flatMap((text) => readNumber(text) ?? [])
  const byNumber = numbers.length > 0 ? await numbered(db, ability, numbers) : []
  const all = [...byNumber, ...(await knownAs(db, ability, ticked))]
  const there = new Set((await joinedTo(db, ability, main.id)).map(({id}) => id))
  const fresh = all.filter(({id}) => id !== main.id && !there.has(id))
  const isFound = (number: ReturnType<typeof readNumber>) =>
    number && byNumber.some((row) => matterNumber(row) === matterNumber(number))
  const problemsOf = (key: string, wrong: string[]): Problem[] =>
    wrong.length > 0 ? [problemAt('numbers', `desk.problem.${key}`, {number: wrong.join(', ').slice(0, 300)})] : []
  // A consumer dispute cannot be joined, because its own deadlines would silently stop being tracked.
  const disputes = new Set((await disputeIds(db, idsOf(fresh)).execute()).map(({id}) => id))
  const problems = [
    ...problemsOf(
      'noSuchNumber',
      typed.filter((text) => !isFound(readNumber(text))),
    ),
    ...problemsOf('notJoinable', fresh.filter((row) => !mayBeJoined(row)).map(matterNumber)),
    ...problemsOf('hasDispute', fresh.filter((row) => mayBeJoined(row) && disputes.has(row.id)).map(matterNumber)),
  ]
  for (const matter of [main, ...fresh])
    if (!problems.some(({field}) => field === 'joinedOn'))
      problems.push(...(await validateActDay({db, today}, matter, 'joinedOn', chosen.joinedOn)))
  if (problems.length > 0) throw invalid(problems)
  if (fresh.length === 0) throw invalidField('numbers', 'desk.problem.noneChosen')
  return [...new Set(idsOf(fresh))]
}

/**
 * Joins the selected matters to a leading matter. If any matter cannot be joined, none is.
 * @throws Refusal forbidden; invalid; conflict
 */
export async function joinMatters(tx: Tx, {id, unitId}: Pick<MatterTable, 'id' | 'unitId'>, chosen: Chosen) {
  await lockProvince(tx.db, unitId)
  const main = await matters.lockForUpdate(tx, id, 'edit', null)
  if (main.state === 'joined') throw conflict('desk.problem.isJoined')
  if (!(await takesOthers(tx.db, main))) throw conflict('desk.problem.hasEnded')
  const ids = await chosenIn(tx, main, chosen)
  const joinedOn = chosen.joinedOn ?? tx.today
  let {urgent} = main
  for (const each of ids) {
    const other = await matters.lockForUpdate(tx, each, 'edit', null)
    if (!mayBeJoined(other)) throw conflict('refusal.changed')
    urgent = Math.max(urgent, other.urgent)
    await lapseResultsOf(tx, each)
    for (const {id: own} of await joinedTo(tx.db, tx.ability, each))
      await matters.change(tx, await matters.locked(tx, own, null), {joinedToId: id}, 'joined')
    await matters.change(tx, other, {state: 'joined', joinedToId: id}, 'joined', {after: {joinedOn}})
  }
  await recordStandings(tx, ids, joinedOn)
  const changed = urgent > main.urgent ? await matters.update(tx, main, {urgent}) : {}
  matters.tell(tx, main, 'gathered', {...changed, after: {...changed.after, joinedCount: ids.length}})
}

/**
 * Separates a joined matter from its leading matter.
 * @throws Refusal forbidden; invalid; conflict
 */
export async function partMatter(tx: Tx, id: string, reason: string, partedOn: Day): Promise<void> {
  const matter = await matters.lockForUpdate(tx, id, 'edit', null)
  if (matter.state !== 'joined') throw conflict('desk.problem.notJoined')
  const problems = await validateActDay(tx, matter, 'partedOn', partedOn)
  if (problems.length > 0) throw invalid(problems)
  await standAlone(tx, matter, {reason, after: {partedOn}})
  await recordStandings(tx, [id], partedOn)
}

/**
 * Makes a joined matter independent again, and voids the result that it shared with the leading matter. Its state
 * becomes `ours` if it had been triaged, and otherwise `new`. The caller must have locked the matter.
 */
export async function standAlone(
  tx: Tx,
  matter: MatterTable,
  more: {reason?: string; after?: {partedOn: Day}} = {},
): Promise<void> {
  const notes = await notesOf(tx.db, matter.id)
  const wasSorted = notes.some(({kind}) => kind === 'sorted')
  // Notifications to the petitioner stay on this matter and may describe the leading matter, so the access bars are
  // copied.
  if (notes.some(({kind}) => kind === 'told')) await addBars(tx, matter, await barsOf(tx.db, matter.id))
  await lapseResultsOf(tx, matter.id)
  await matters.change(tx, matter, {state: wasSorted ? 'ours' : 'new', joinedToId: null}, 'parted', more)
}


/**
 * When a petitioner withdraws a leading matter, makes the earliest joined matter of another petitioner the new lead.
 * The withdrawing petitioner's other matters stay with the withdrawn matter. The caller must have locked the matter.
 */
export async function passLeadOn(tx: Tx, keys: Keys, matter: MatterTable, onDay = tx.today): Promise<void> {
  const all = await petitionersWith(tx.db, keys, matter)
  const own = all.find(({matterId}) => matterId === matter.id)
  const [heirId, ...otherIds] = all.flatMap((each) =>
    each === own || (own && isSamePerson(own, each)) ? [] : each.matterId,
  )
  if (heirId === undefined) return
  const heir = await matters.locked(tx, heirId, null)
  // The new lead inherits the referrals and notifications, so it gets the same access bars.
  await addBars(tx, heir, await barsOf(tx.db, matter.id))
  const state = matter.state === 'new' ? 'new' : 'ours'
  const sorting = {topic: heir.topic ?? matter.topic, urgent: Math.max(heir.urgent, matter.urgent)}
  await matters.change(tx, heir, {state, joinedToId: null, ...sorting}, 'took-lead')
  await recordStandings(tx, [heirId], onDay)
  for (const id of otherIds)
    await matters.change(tx, await matters.locked(tx, id, null), {joinedToId: heirId}, 'joined')
  if (matter.state === 'closed') await lapseResultsOf(tx, heirId)
  for (const link of await linksOf(tx.db, matter.id)) {
    const isOthers = [heirId, ...otherIds].includes(link.originId)
    // An unsigned referral written for the withdrawn matter ends with it. A sent referral continues without the
    // petitioner's name.
    if (link.past === 1 || (!isOthers && isDraft(link))) continue
    const origin = isOthers ? {} : {originId: heirId, informant: 'blank' as const}
    await links.change(tx, link, {matterId: heirId, ...origin}, 'followed')
  }
  if (state === 'ours') await restand(tx, heirId)
}
