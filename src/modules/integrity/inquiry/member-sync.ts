// Updates who serves on a disciplinary investigation or inquiry after an order, an objection or a missed deadline. It
// records which members are removed, and updates who may open the docket.
import {type Tx, transact} from '#core'
import {invalidateAllAbilities} from '#services/accounts'
import type {JobRunner} from '#services/jobs'
import {addDays} from '#thai'
import type {DocketStepDetails, InquiryMember} from '../docket/details.ts'
import {docketAccessBarWriter, docketSteps} from '../docket/docket.store.ts'
import type {Dossier, StepSummary} from '../docket/dossier.ts'
import {
  addDocketAccessBar,
  assignPersonToDocket,
  endDocketAssignment,
  isBarredFromDocket,
  isSameDocketPerson,
  refreshDocketAccess,
} from '../docket/guard.ts'
import {lockDocket} from '../docket/lock.ts'
import {thai} from '../step/paper.ts'
import type {DocketStepContext} from '../step/step.ts'
import {buildStepContext, writeStep} from '../step/step-write.ts'
import {findIneligibleMembers, inquiryMemberToPersonReference} from './appointees.ts'
import {listDocketIdsWithInvestigators} from './member-sync.store.ts'
import {filterStepsByKind, listInquiryMembers, listMemberObjections} from './members.ts'
import {
  findActiveInquiryCommittee,
  findLatestFactFinding,
  isAwaitingGroundsDecision,
  listAccusedUnderInquiry,
  listActiveInvestigators,
} from './stage.ts'

type RemovalDetails = DocketStepDetails['member-out']

export const describeMemberRemoval = ({name}: InquiryMember, why: RemovalDetails['why']): StepSummary => [
  {label: 'inquiry.member-out.member', value: name},
  {label: 'inquiry.member-out.why', value: {key: `inquiry.why.${why}`}},
]

const recordMemberRemoval = async (
  tx: Tx,
  at: DocketStepContext,
  member: InquiryMember,
  out: Omit<RemovalDetails, 'memberKey'>,
  onDay = at.today,
) => {
  const step = {
    kind: 'member-out',
    onDay,
    details: {memberKey: member.key, ...out},
    said: describeMemberRemoval(member, out.why),
  } as const
  return {...at, ...(await writeStep(tx, {...at, who: null}, step)).dossier}
}

/**
 * Records the removal of every member who is ineligible according to the records, or against whom an objection was not
 * decided in time.
 */
async function removeIneligibleMembers(tx: Tx, from: DocketStepContext): Promise<DocketStepContext> {
  let at = {...from, who: null} as DocketStepContext
  for (const {step, member, state} of findActiveInquiryCommittee(at) ? listMemberObjections(at, at.today) : []) {
    const isWritten = filterStepsByKind(at, 'member-out').some(({details}) => details.memberKey === member?.key)
    if (state !== 'lapsed' || !member || isWritten) continue
    at = await recordMemberRemoval(
      tx,
      at,
      member,
      {why: 'undecided', objectionStepId: step.id},
      addDays(step.details.decideBy, 1),
    )
  }
  for (const {member, why} of await findIneligibleMembers(at, [
    ...listActiveInvestigators(at),
    ...(findActiveInquiryCommittee(at)?.members ?? []),
  ])) {
    // Someone named in the complaint is barred from the docket, but is not removed from the committee automatically,
    // because a complainant can name anyone. The case officer must either lift the bar or remove the member.
    if (why !== 'named')
      at = await recordMemberRemoval(tx, at, member, {why: why === 'left' ? why : 'kin', objectionStepId: null})
  }
  return at
}

export const listAllAppointedMembers = (dossier: Pick<Dossier, 'steps'>): InquiryMember[] =>
  filterStepsByKind(dossier, 'fact-finding-ordered', 'inquiry-ordered', 'members-changed').flatMap(
    ({details}) => details.members,
  )

/**
 * Permanently excludes a member from the docket. If the member was its case manager, the docket passes to the next case
 * manager.
 */
export async function recuseInquiryMember(
  tx: Tx,
  at: DocketStepContext,
  member: InquiryMember,
): Promise<DocketStepContext> {
  if (!isBarredFromDocket(at, inquiryMemberToPersonReference(member)))
    await addDocketAccessBar(tx, at.docket, inquiryMemberToPersonReference(member), 'recused')
  return {...at, ...(await refreshDocketAccess(tx, at.docket.id))}
}

/**
 * Reverses the automatic removal of a committee member. A member is removed when the accused's objection to that member
 * is not decided by its deadline. Call this when a decision entered later shows that the deadline was met. Bars on the
 * member for other reasons remain.
 */
export async function undoAutomaticMemberRemoval(
  tx: Tx,
  at: DocketStepContext,
  {objectionStepId, upheld}: DocketStepDetails['objection-decided'],
): Promise<DocketStepContext> {
  const out = filterStepsByKind(at, 'member-out').find(({details}) => details.objectionStepId === objectionStepId)
  const objection = listMemberObjections({...at, who: null}, at.today).find(({step}) => step.id === objectionStepId)
  if (!out || objection?.state === 'lapsed') return at
  const {id, unitId} = at.docket
  const reason = thai('inquiry.objection.decidedInTime')
  const row = await docketSteps.locked(tx, out.id, null)
  await docketSteps.change(tx, row, {state: 'withdrawn', withdrawnReason: reason}, 'step-withdrawn', {unitId})
  const member = inquiryMemberToPersonReference(findInquiryMemberByKey(at, out.details.memberKey) as InquiryMember)
  const ofLapse = at.bars.filter(
    (bar) => bar.why === 'recused' && bar.recordedAt === out.recordedAt && isSameDocketPerson(bar, member),
  )
  for (const bar of ofLapse)
    if (!upheld && bar.liftedReason === null)
      await docketAccessBarWriter.change(tx, bar, {liftedReason: reason}, 'unbarred', {unitId})
  await invalidateAllAbilities(tx)
  return {...at, ...(await refreshDocketAccess(tx, id))}
}

export const findInquiryMemberByKey = (dossier: Dossier, key: string): InquiryMember | undefined =>
  listAllAppointedMembers(dossier).findLast((member) => member.key === key)

/**
 * Lists the investigators and committee members who should have access to the docket. They keep access after their
 * report, so that they can print it, until the governor has acted on it.
 */
function listMembersWithAccess(at: DocketStepContext): InquiryMember[] {
  const finders = isAwaitingGroundsDecision(at) ? (findLatestFactFinding(at)?.members ?? []) : []
  const reported = listAccusedUnderInquiry(at, ['report']).length > 0 ? listInquiryMembers(at, at.today) : []
  return [...finders, ...(findActiveInquiryCommittee(at)?.working ?? reported)]
}

/**
 * Keeps the docket's investigator assignments in line with its inquiry committee, after first removing members who have
 * become ineligible. Call it whenever a member is added, removed or suspended. Investigators who were not appointed by
 * an order are left alone. After correcting an order, pass the members that it used to name as `formerly`.
 */
export async function syncInquiryMembers(
  tx: Tx,
  from: DocketStepContext,
  formerly: readonly InquiryMember[] = [],
): Promise<void> {
  let at = await removeIneligibleMembers(tx, from)
  for (const {details} of filterStepsByKind({steps: at.steps.slice(from.steps.length)}, 'member-out'))
    if (details.why !== 'left')
      at = await recuseInquiryMember(tx, at, findInquiryMemberByKey(at, details.memberKey) as InquiryMember)
  const wanted = listMembersWithAccess(at).filter(
    (member) => member.officialId !== null && !isBarredFromDocket(at, inquiryMemberToPersonReference(member)),
  )
  for (const duty of at.duties) {
    const isAssignee = (member: InquiryMember) => isSameDocketPerson(duty, inquiryMemberToPersonReference(member))
    if (
      duty.duty === 'investigator' &&
      [...formerly, ...listAllAppointedMembers(at)].some(isAssignee) &&
      !wanted.some(isAssignee)
    )
      await endDocketAssignment(tx, at, duty)
  }
  for (const member of new Map(wanted.map((each) => [each.officialId, each])).values())
    await assignPersonToDocket(tx, at, {officialId: member.officialId, name: member.name}, 'investigator')
}

/**
 * The nightly job that updates the members of all open inquiries. System administrators can see job results but must
 * learn nothing about dockets. The job therefore runs even if there is no inquiry, and reports no progress or count.
 */
export const syncInquiryMembersNightly: JobRunner = async (deps, {caller, signal}) => {
  for (const id of await listDocketIdsWithInvestigators(deps.db)) {
    if (signal.aborted) return null
    await transact(deps, caller, async (tx) =>
      syncInquiryMembers(tx, buildStepContext(tx, deps, await lockDocket(tx, id))),
    )
  }
  return {}
}
