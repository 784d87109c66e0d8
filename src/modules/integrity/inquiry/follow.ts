// Keeps investigators and inquiry members in line with orders, objections and deadlines: records who is removed, and
// updates who has access to the docket.
import {type Tx, transact} from '#core'
import {renewAbilities} from '#services/accounts'
import type {JobRunner} from '#services/jobs'
import {addDays} from '#thai'
import type {Details, Member} from '../docket/details.ts'
import {bars, steps} from '../docket/docket.store.ts'
import type {Dossier, StepSummary} from '../docket/dossier.ts'
import {addBar, endDuty, giveDuty, guard, isBarred, isSame} from '../docket/guard.ts'
import {lockDocket} from '../docket/lock.ts'
import {thai} from '../step/paper.ts'
import type {At} from '../step/step.ts'
import {stepContext, writeStep} from '../step/step-write.ts'
import {docketsWithMembers} from './follow.store.ts'
import {membersOf, objectionsOf, within} from './members.ts'
import {asSomebody, unfitAmong} from './naming.ts'
import {factFindersOf, factFindingOf, inquiredInto, isInvestigating, sittingOf} from './stage.ts'

type Out = Details['member-out']

export const describeOut = ({name}: Member, why: Out['why']): StepSummary => [
  {label: 'inquiry.member-out.member', value: name},
  {label: 'inquiry.member-out.why', value: {key: `inquiry.why.${why}`}},
]

const writeOut = async (tx: Tx, at: At, member: Member, out: Omit<Out, 'memberKey'>, onDay = at.today) => {
  const step = {
    kind: 'member-out',
    onDay,
    details: {memberKey: member.key, ...out},
    said: describeOut(member, out.why),
  } as const
  return {...at, ...(await writeStep(tx, {...at, who: null}, step)).dossier}
}

/**
 * Records the removal of every member who is ineligible according to the records, or against whom an objection was not
 * decided in time.
 */
async function putOut(tx: Tx, from: At): Promise<At> {
  let at = {...from, who: null} as At
  for (const {step, member, state} of sittingOf(at) ? objectionsOf(at, at.today) : []) {
    const isWritten = within(at, 'member-out').some(({details}) => details.memberKey === member?.key)
    if (state !== 'lapsed' || !member || isWritten) continue
    at = await writeOut(tx, at, member, {why: 'undecided', objectionStepId: step.id}, addDays(step.details.decideBy, 1))
  }
  for (const {member, why} of await unfitAmong(at, [...factFindersOf(at), ...(sittingOf(at)?.members ?? [])])) {
    // A member is not removed automatically for being named in the complaint, because a complainant can name anyone.
    // The officer either lifts the exclusion or removes the member.
    if (why !== 'named') at = await writeOut(tx, at, member, {why: why === 'left' ? why : 'kin', objectionStepId: null})
  }
  return at
}

export const everNamed = (dossier: Pick<Dossier, 'steps'>): Member[] =>
  within(dossier, 'fact-finding-ordered', 'inquiry-ordered', 'members-changed').flatMap(({details}) => details.members)

/**
 * Permanently excludes a member from the docket. If the member was its case manager, the docket passes to the next case
 * manager.
 */
export async function recuse(tx: Tx, at: At, member: Member): Promise<At> {
  if (!isBarred(at, asSomebody(member))) await addBar(tx, at.docket, asSomebody(member), 'recused')
  return {...at, ...(await guard(tx, at.docket.id))}
}

/**
 * Withdraws the removal that was recorded for a lapsed objection, once a decision shows that the objection was decided
 * in time. The member's other exclusions remain.
 */
export async function undoLapse(tx: Tx, at: At, {objectionStepId, upheld}: Details['objection-decided']): Promise<At> {
  const out = within(at, 'member-out').find(({details}) => details.objectionStepId === objectionStepId)
  const objection = objectionsOf({...at, who: null}, at.today).find(({step}) => step.id === objectionStepId)
  if (!out || objection?.state === 'lapsed') return at
  const {id, unitId} = at.docket
  const reason = thai('inquiry.objection.decidedInTime')
  const row = await steps.locked(tx, out.id, null)
  await steps.change(tx, row, {state: 'withdrawn', withdrawnReason: reason}, 'step-withdrawn', {unitId})
  const member = asSomebody(memberByKey(at, out.details.memberKey) as Member)
  const ofLapse = at.bars.filter(
    (bar) => bar.why === 'recused' && bar.recordedAt === out.recordedAt && isSame(bar, member),
  )
  for (const bar of ofLapse)
    if (!upheld && bar.liftedReason === null) await bars.change(tx, bar, {liftedReason: reason}, 'unbarred', {unitId})
  await renewAbilities(tx)
  return {...at, ...(await guard(tx, id))}
}

export const memberByKey = (dossier: Dossier, key: string): Member | undefined =>
  everNamed(dossier).findLast((member) => member.key === key)

/**
 * Lists the investigators and committee members who should have access to the docket. They keep access after their
 * report, so that they can print it, until the governor has acted on it.
 */
function entitled(at: At): Member[] {
  const finders = isInvestigating(at) ? (factFindingOf(at)?.members ?? []) : []
  const reported = inquiredInto(at, ['report']).length > 0 ? membersOf(at, at.today) : []
  return [...finders, ...(sittingOf(at)?.working ?? reported)]
}

/**
 * Records pending removals and updates the docket's investigator assignments to match the current members. Call it
 * after any change in who is a member or is suspended. Assignments that did not come from an order are unchanged.
 * `formerly` lists the members named before a correction.
 */
export async function followMembers(tx: Tx, from: At, formerly: readonly Member[] = []): Promise<void> {
  let at = await putOut(tx, from)
  for (const {details} of within({steps: at.steps.slice(from.steps.length)}, 'member-out'))
    if (details.why !== 'left') at = await recuse(tx, at, memberByKey(at, details.memberKey) as Member)
  const wanted = entitled(at).filter((member) => member.officialId !== null && !isBarred(at, asSomebody(member)))
  for (const duty of at.duties) {
    const isHe = (member: Member) => isSame(duty, asSomebody(member))
    if (duty.duty === 'investigator' && [...formerly, ...everNamed(at)].some(isHe) && !wanted.some(isHe))
      await endDuty(tx, at, duty)
  }
  for (const member of new Map(wanted.map((each) => [each.officialId, each])).values())
    await giveDuty(tx, at, {officialId: member.officialId, name: member.name}, 'investigator')
}

/**
 * The nightly job that synchronises the members of all open inquiries. It runs every night and reports no progress or
 * count, because the administrator can read jobs.
 */
export const followNightly: JobRunner = async (deps, {caller, signal}) => {
  for (const id of await docketsWithMembers(deps.db)) {
    if (signal.aborted) return null
    await transact(deps, caller, async (tx) => followMembers(tx, stepContext(tx, deps, await lockDocket(tx, id))))
  }
  return {}
}
