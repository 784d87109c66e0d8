import {hash} from 'node:crypto'
import {type Tx, translator} from '#core'
import {conflict, invalid, invalidField, Refusal} from '#lib'
import {fiscalYearOf} from '#thai'
import {
  moveSlot,
  removeSlot,
  resolveEngagementToSchedule,
  scheduleAuditor,
  truncateDepartingAuditorsSlots,
} from '../slot.actions.ts'
import {engagementSlots} from '../slot.store.ts'
import {type SlotWarningKind, slotWarningKinds} from '../slot.ts'
import type {ScheduleProposalItem} from './proposal.ts'
import type {NamedSchedulableWork} from './scheduling-input.ts'

type Items = readonly ScheduleProposalItem<NamedSchedulableWork>[]

const thai = translator('th')

/** Hashes a schedule proposal. The form submits the hash, so that only the proposal that the user saw is saved. */
export const hashScheduleProposal = (items: Items): string =>
  hash('sha256', JSON.stringify(items.map(({work, cuts, additions}) => [work.what, cuts, additions])))

/**
 * Saves all the selected items of a schedule proposal, or none.
 * @returns the number of items saved
 * @throws Refusal conflict: the proposal has changed since it was shown; invalid: a selected item depends on an
 * unselected one
 */
export async function acceptScheduleProposal(
  tx: Tx,
  items: Items,
  input: {items: string[]; fingerprint: string},
): Promise<number> {
  if (input.fingerprint !== hashScheduleProposal(items)) throw conflict('proposal.problem.stale')
  const selected = items.filter(({work}) => input.items.includes(work.what))
  if (selected.length < input.items.length) throw invalidField('items', 'form.choiceUnknown')
  const problems = selected.flatMap(({work, needs}) =>
    items
      .filter((other) => needs.includes(other.work.what) && !selected.includes(other))
      .map((other) => ({
        field: 'items',
        message: {key: 'proposal.problem.needs', values: {title: work.title, other: other.work.title}},
      })),
  )
  if (problems.length > 0) throw invalid(problems)
  try {
    for (const cut of selected.flatMap(({cuts}) => cuts)) await saveCut(tx, cut)
    // Consulting engagements are saved last, because joining a consulting team immediately bars an auditor from
    // auditing that agency.
    const isAdvice = ({work}: Items[number]) => Number(work.kind === 'consulting')
    const hasCuts = items.some(({cuts}) => cuts.length > 0)
    for (const item of selected.toSorted((a, b) => isAdvice(a) - isAdvice(b))) await saveAdditions(tx, item, hasCuts)
  } catch (error) {
    // A validation error means that someone has booked the days since the proposal was calculated.
    throw error instanceof Refusal && error.kind === 'invalid' ? conflict('proposal.problem.stale') : error
  }
  return selected.length
}

/**
 * Shortens, splits or removes an existing slot. All warnings are accepted, because the remaining days were already
 * scheduled.
 */
async function saveCut(
  tx: Tx,
  {slot: {id, what, version}, remains: [first, ...rest]}: ScheduleProposalItem['cuts'][number],
) {
  const {reason} = await engagementSlots.locked(tx, id, version)
  // Changes only this slot: the slots of other team members do not move with it, and adjacent slots are not merged into
  // it. The proposal may contain separate changes for those slots.
  const accepted = {
    alone: true,
    unmerged: true,
    accept: slotWarningKinds,
    reason: reason ?? thai('proposal.storedReason'),
  }
  if (first) await moveSlot(tx, id, {...first, ...accepted, version})
  else await removeSlot(tx, id, version)
  for (const part of rest) await scheduleAuditor(tx, {...part, ...accepted, what})
}

async function saveAdditions(tx: Tx, {work, additions}: Items[number], hasCuts: boolean) {
  const id = await resolveEngagementToSchedule(tx, work.what)
  const what = `engagement.${id}`
  await truncateDepartingAuditorsSlots(tx, id, work.unitId)
  for (const slot of additions) {
    // `hasCuts` means that the proposal suggests shortening slots that overlap an auditor's leave. The user may have
    // declined those changes, so the days may still be booked. Accept the 'capacity' warning about an overbooked month
    // in that case.
    const accept: SlotWarningKind[] = hasCuts ? ['afterLastDay', 'capacity'] : ['afterLastDay']
    // Work carried over from last year is always outside its planned months.
    if (work.fiscalYear < fiscalYearOf(slot.fromDay)) accept.push('outsideMonths')
    await scheduleAuditor(tx, {...slot, what, accept, reason: thai('proposal.storedReason')})
  }
}
