// Withdraws an auditor's step of a follow-up, and works out from the other steps where the finding stands.

import {conflict, invalidField, notFound} from '#lib'
import type {Day} from '#thai'
import {assertWithinDebt} from '../balance.ts'
import {watchingDebt} from '../debt.actions.ts'
import {findings} from '../finding.store.ts'
import type {FindingTable, FollowUpKind, FollowUpTable} from '../tables.ts'
import {assertUnbiased, findingToFollow} from './follow-up.actions.ts'
import {followUps, standingSteps} from './follow-up.store.ts'
import {completionIn, isFollowedUp, settersOf, withdrawnBy} from './follow-up.ts'

type Steps = readonly FollowUpTable[]

const lastOf = (steps: Steps, ...kinds: FollowUpKind[]) => steps.findLast(({kind}) => kinds.includes(kind))

function lastLook(steps: Steps) {
  const looks = steps.filter(({kind}) => ['followed-up', 'verified', 'not-verified'].includes(kind))
  return {
    lastFollowedUpOn:
      looks
        .map(({onDay}) => onDay)
        .sort()
        .at(-1) ?? null,
  }
}

function verdictOf(steps: Steps, {percent}: FindingTable) {
  const {verifiedOn, doneReportedOn: doneOn} = completionIn(steps)
  // a completion that waits for the agency's head is not yet in the finding's percent
  if (percent === 100) return {verifiedOn, doneReportedOn: doneOn}
  return {verifiedOn, doneAwaitsHeadOn: verifiedOn === null ? doneOn : null}
}

function waitingRequest(steps: Steps) {
  const last = lastOf(steps, 'extension-asked', 'extension-granted', 'extension-refused', 'closed')
  return {extensionAskedOn: last?.kind === 'extension-asked' ? last.onDay : null}
}

type Withdrawal = {reason: string; returned: number | null; dueOn: Day | null}

/** @throws Refusal not-found, forbidden; conflict: the finding's closure may rest on it; invalid at `dueOn` */
export const followUpWithdrawal = followUps.withdrawal({
  parent: (tx, id, version) => findingToFollow(tx, id, 'follow-up', version),
  version: 'parent',
  async apply(tx, {id: stepId, findingId}, input: Withdrawal, {parent: finding}) {
    const steps = await standingSteps(tx.db, findingId)
    const step = steps.find((each) => each.id === stepId)
    const action = step && withdrawnBy[step.kind]
    if (!step || !action) throw notFound()
    tx.require(action, 'Finding', finding)
    if (action !== 'follow-up' && !isFollowedUp(finding)) throw conflict('auditCorrection.problem.reopenFirst')
    if (action === 'verify') await assertUnbiased(tx, finding)
    const {reason, returned, dueOn} = input
    const others = steps.filter((each) => each !== step)
    const before = settersOf(others).dueOn
    const ordered = before?.kind === 'ordered' ? before.newDueOn : null
    assertWithinDebt(finding, returned)
    if (dueOn && ordered && dueOn !== ordered) throw invalidField('dueOn', 'followUp.problem.ordered', {day: ordered})
    if (dueOn && !ordered && (dueOn < (finding.issuedOn ?? '') || dueOn >= (step.newDueOn ?? '')))
      throw invalidField('dueOn', 'auditCorrection.problem.earlierDue')
    const setters = settersOf(steps)
    const changes = {
      ...(action === 'extend' ? waitingRequest(others) : lastLook(others)),
      ...(action === 'verify' && verdictOf(others, finding)),
      ...(setters.returned === step && {returned}),
      ...(setters.dueOn === step && {dueOn}),
    }
    const {accountId, officialId} = tx.actor
    const kind = 'step-withdrawn'
    const withdrawal = {findingId, withdrawsId: stepId, onDay: tx.today, words: reason, accountId, officialId}
    await followUps.insert(tx, {...withdrawal, kind})
    const event = {before: {onDay: step.onDay, words: step.words}, reason}
    await watchingDebt(tx, findingId, () => findings.change(tx, finding, changes, kind, event))
  },
})
