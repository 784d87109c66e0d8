import {hash} from 'node:crypto'
import {type Tx, translator} from '#core'
import {conflict, invalid, invalidField, Refusal} from '#lib'
import {fiscalYearOf} from '#thai'
import {endUnstaffedSlots, engagementToPlace, moveSlot, placeSlot, removeSlot} from '../slot.actions.ts'
import {slots} from '../slot.store.ts'
import {type WarningKind, warningKinds} from '../slot.ts'
import type {Item} from './proposal.ts'
import type {NamedWork} from './read-situation.ts'

type Items = readonly Item<NamedWork>[]

const thai = translator('th')

/** The form carries it, so that only what was shown is saved. */
export const fingerprintOf = (items: Items): string =>
  hash('sha256', JSON.stringify(items.map(({work, cuts, additions}) => [work.what, cuts, additions])))

/**
 * Saves the ticked items of a proposal, all or none. @returns how many
 * @throws Refusal conflict: the proposal is no longer the one shown; invalid: an item needs one that is not ticked
 */
export async function acceptProposal(
  tx: Tx,
  items: Items,
  input: {items: string[]; fingerprint: string},
): Promise<number> {
  if (input.fingerprint !== fingerprintOf(items)) throw conflict('proposal.problem.stale')
  const ticked = items.filter(({work}) => input.items.includes(work.what))
  if (ticked.length < input.items.length) throw invalidField('items', 'form.choiceUnknown')
  const problems = ticked.flatMap(({work, needs}) =>
    items
      .filter((other) => needs.includes(other.work.what) && !ticked.includes(other))
      .map((other) => ({
        field: 'items',
        message: {key: 'proposal.problem.needs', values: {title: work.title, other: other.work.title}},
      })),
  )
  if (problems.length > 0) throw invalid(problems)
  try {
    for (const cut of ticked.flatMap(({cuts}) => cuts)) await saveCut(tx, cut)
    // Advice comes last, because joining its team bars from audits of the agency at once.
    const isAdvice = ({work}: Items[number]) => Number(work.kind === 'consulting')
    const hasCuts = items.some(({cuts}) => cuts.length > 0)
    for (const item of ticked.toSorted((a, b) => isAdvice(a) - isAdvice(b))) await saveAdditions(tx, item, hasCuts)
  } catch (error) {
    // Somebody has taken the days since the proposal was worked out.
    throw error instanceof Refusal && error.kind === 'invalid' ? conflict('proposal.problem.stale') : error
  }
  return ticked.length
}

/** What remains lies within the slot, so whatever speaks against it stood in the schedule before. */
async function saveCut(tx: Tx, {slot: {id, what, version}, remains: [first, ...rest]}: Item['cuts'][number]) {
  const {reason} = await slots.locked(tx, id, version)
  // its neighbours and the rest of the team may have cuts of their own
  const accepted = {alone: true, unmerged: true, accept: warningKinds, reason: reason ?? thai('proposal.storedReason')}
  if (first) await moveSlot(tx, id, {...first, ...accepted, version})
  else await removeSlot(tx, id, version)
  for (const part of rest) await placeSlot(tx, {...part, ...accepted, what})
}

async function saveAdditions(tx: Tx, {work, additions}: Items[number], hasCuts: boolean) {
  const id = await engagementToPlace(tx, work.what)
  const what = `engagement.${id}`
  await endUnstaffedSlots(tx, id, work.unitId)
  for (const slot of additions) {
    // A slot that is left unticked on somebody's leave still counts against his month.
    const accept: WarningKind[] = hasCuts ? ['afterLastDay', 'capacity'] : ['afterLastDay']
    // Work that runs on from last year is past the months of its plan anyway.
    if (work.fiscalYear < fiscalYearOf(slot.fromDay)) accept.push('outsideMonths')
    await placeSlot(tx, {...slot, what, accept, reason: thai('proposal.storedReason')})
  }
}
