import test from 'ava'
import * as fc from 'fast-check'
import {modules} from '#app/modules.ts'
import {approverOffices, type Caller, type Deps, type Tx, transact} from '#core'
import {Refusal} from '#lib'
import {
  type ApprovalRouteTemplate,
  type DecisionTable,
  listDecisionSteps,
  recordCurrentStepFromPaper,
  signApprovalRequest,
  submitForApproval,
} from '#services/approvals'
import {recallRequest} from '#services/approvals/decision.actions.ts'
import {listLatestApprovalSteps} from '#services/approvals/decision.ts'
import type {DecisionStepTable} from '#services/approvals/tables.ts'
import {testDeps} from '../../support/app.ts'
import {createFakePurchases} from '../../support/modules/audit/purchases.ts'
import {insertExampleUnits} from '../../support/modules/personnel/province.ts'
import {createTestPerson, type TestPerson} from '../../support/people.ts'
import {getPropertyTestRunCount} from '../../support/property-runs.ts'

/** Every approval route in which two approvers sign, one for each party. */
const twoSided = approverOffices.flatMap((maker, at) =>
  approverOffices.slice(at + 1).map((receiver): ApprovalRouteTemplate => {
    const steps = [maker, receiver].map((office) => ({office, kind: 'signature' as const}))
    return {id: `${maker} ${receiver}`, label: 'audit.route.governor', steps}
  }),
)

/**
 * All approval routes that end in a decision. For each possible decider, there is one route for each combination of
 * earlier offices that give an opinion first.
 */
const decided = approverOffices.slice(1).flatMap((last, at): ApprovalRouteTemplate[] =>
  [0, 1, 2, 3, 4, 5, 6, 7].flatMap((choice) => {
    const before = approverOffices.slice(0, at + 1).filter((_, bit) => choice & (1 << bit))
    if (choice >= 1 << (at + 1)) return []
    const steps = [
      ...before.map((office) => ({office, kind: 'opinion' as const})),
      {office: last, kind: 'decision' as const},
    ]
    return [{id: `${last} ${choice}`, label: 'audit.route.governor', steps}]
  }),
)

const routes = [...decided, ...twoSided]

/**
 * Maps a simulated approver's answer (such as yes, no or send back) and the type of approval step to the `outcome`
 * value to submit. The `amiss` answer gives a value that is deliberately invalid for that type of step.
 */
const answers = {
  yes: {opinion: 'agree', signature: 'sign', decision: 'approve', information: 'note', orders: 'order'},
  no: {opinion: 'disagree', signature: 'decline', decision: 'reject', information: 'return', orders: 'note'},
  back: {opinion: 'return', signature: 'return', decision: 'return', information: 'return', orders: 'return'},
  amiss: {opinion: 'approve', signature: 'approve', decision: 'sign', information: 'order', orders: 'approve'},
} as const
const act = fc.record({
  how: fc.constantFrom('sign', 'sign', 'sign', 'sign', 'sign', 'pen', 'recall', 'leave', 'come'),
  // Index 4 is chosen most often, because that person holds every approver role.
  who: fc.constantFrom(0, 1, 2, 3, 4, 4, 4, 5, 5, 6, 7),
  answer: fc.constantFrom('yes', 'yes', 'yes', 'no', 'no', 'back', 'back', 'amiss') as fc.Arbitrary<
    keyof typeof answers
  >,
  returnTo: fc.constantFrom('0', '0', '1', '2', '3'),
  stale: fc.constantFrom(0, 0, 0, 0, 0, 1),
})

type Act = typeof act extends fc.Arbitrary<infer A> ? A : never

test('after any sequence of actions, a request has at most one current step, and is approved only by the deciding approver', async (t) => {
  const bought = createFakePurchases(routes as never)
  const deps = await testDeps(t, {modules: [...modules, bought.slice]})
  const {id} = await insertExampleUnits(deps)
  const unitId = id('จังหวัดมุกดาหาร')
  const holders: TestPerson[] = []
  for (const office of approverOffices) holders.push(await createTestPerson(deps, {roles: [office], unitId}))
  // One person holds every approver role, and another holds two.
  holders.push(
    await createTestPerson(deps, {roles: [...approverOffices], unitId}),
    await createTestPerson(deps, {roles: ['deputy-governor', 'governor'], unitId}),
  )
  const front = await createTestPerson(deps, {roles: ['front-office', 'deputy-governor'], unitId})
  holders.push(front, await createTestPerson(deps))
  const ends = new Map<string, number>()
  await fc.assert(
    fc.property(
      fc.constantFrom(...routes),
      fc.constantFrom(undefined, undefined, 'information' as const, 'orders' as const),
      fc.constantFrom(...holders),
      fc.array(act, {minLength: 8, maxLength: 20}),
      async (route, asks, proposer, acts) => {
        await deps.db.updateTable('roleGrant').set({toDay: null}).execute()
        const subjectId = bought.make(unitId, null, asks)
        const proposal = {matter: 'purchase', subjectId, route: route.id, note: null}
        const made = await attempt(deps, proposer.caller, (tx) => submitForApproval(tx, deps, proposal))
        if (!made) return
        const before = bought.ended.length
        for (const each of acts) {
          await doAct(deps, made, each, {holders, proposer, front})
          await holdsStill(deps, made)
        }
        const ended = bought.ended.slice(before).at(-1)?.state ?? 'open'
        t.true(bought.ended.length - before <= 1, 'a paper ends once')
        ends.set(ended, (ends.get(ended) ?? 0) + 1)
      },
    ),
    {numRuns: getPropertyTestRunCount(150)},
  )
  if (getPropertyTestRunCount(150) < 150) return
  for (const state of ['approved', 'noted', 'ordered', 'rejected', 'returned', 'recalled', 'open'])
    t.true(ends.has(state), `some papers end ${state}: ${JSON.stringify([...ends])}`)
})

type People = {holders: TestPerson[]; proposer: TestPerson; front: TestPerson}

async function doAct(deps: Deps, id: string, {how, who, answer, returnTo, stale}: Act, people: People) {
  const {holders, proposer, front} = people
  const actor = holders[who] ?? proposer
  const {version} = await decisionAt(deps, id)
  const kind = (await listDecisionSteps(deps.db, id)).find(({state}) => state === 'current')?.kind ?? 'decision'
  const input = {outcome: answers[answer][kind], words: 'เหตุผล', returnTo, version: version - stale}
  const signedOn = deps.clock.today()
  if (how === 'sign') await attempt(deps, actor.caller, (tx) => signApprovalRequest(tx, deps, id, input))
  if (how === 'pen')
    await attempt(deps, front.caller, (tx) =>
      recordCurrentStepFromPaper(tx, deps, id, {...input, signer: actor.accountId, signedOn}),
    )
  if (how === 'recall' && who === 0)
    await attempt(deps, proposer.caller, (tx) => recallRequest(tx, deps, id, {reason: 'ขอคืน', version}))
  if (how === 'leave' || how === 'come')
    await deps.db
      .updateTable('roleGrant')
      .set({toDay: how === 'leave' ? '2027-01-14' : null})
      .where('accountId', '=', actor.accountId)
      .execute()
}

/** Runs an action in a transaction. Returns null if the action throws a `Refusal`, which rolls it back. */
async function attempt<T>(deps: Deps, caller: Caller, doIt: (tx: Tx) => Promise<T>): Promise<T | null> {
  const ability = await deps.abilityOf(caller.actor)
  try {
    return await transact(deps, {...caller, ability}, doIt)
  } catch (error) {
    if (error instanceof Refusal) return null
    throw error
  }
}

const decisionAt = (deps: Deps, id: string) =>
  deps.db.selectFrom('decision').selectAll().where('id', '=', id).executeTakeFirstOrThrow()

async function holdsStill(deps: Deps, id: string): Promise<void> {
  const decision = await decisionAt(deps, id)
  const steps = await listDecisionSteps(deps.db, id)
  const problem = problemOf(decision, steps)
  if (problem)
    throw new Error(
      `${problem}: ${JSON.stringify(steps.map(({place, round, state, outcome: of}) => [place, round, state, of]))}`,
    )
}

function problemOf(decision: DecisionTable, steps: DecisionStepTable[]): string | null {
  const at = steps.filter(({state}) => state === 'current')
  const last = listLatestApprovalSteps(steps)
  const end = last.at(-1)
  if (at.length !== (decision.state === 'open' ? 1 : 0)) return `${decision.state}, at ${at.length} offices`
  if (decision.state !== 'open' && steps.some(({state}) => state === 'coming')) return 'ended with offices to come'
  if (steps.some((step) => step.state === 'coming' && !last.includes(step))) return 'an earlier round to come'
  const judged = steps.filter(({kind, place}) => kind !== 'signature' || place === end?.place)
  if (judged.some(({signedBy}) => signedBy !== null && signedBy === decision.proposedBy)) return 'signed his own'
  if (steps.some(({kind, outcome: of}) => kind === 'opinion' && (of === 'approve' || of === 'reject')))
    return 'an opinion decided'
  if (steps.some(({state, signedBy}) => (state === 'done') !== (signedBy !== null))) return 'done and not signed'
  if (steps.some(({kind, state}) => kind !== 'opinion' && state === 'passed-over')) return 'a decision passed over'
  if (new Set(steps.map(({place, round}) => `${place} ${round}`)).size < steps.length) return 'a step twice'
  if (decision.state === 'noted') return end?.outcome === 'note' ? null : 'noted by nobody'
  if (decision.state === 'ordered') return end?.outcome === 'order' ? null : 'ordered by nobody'
  if (decision.state !== 'approved') return null
  if (end?.outcome !== (end?.kind === 'signature' ? 'sign' : 'approve')) return 'approved by nobody'
  const sides = last.filter(({kind}) => kind === 'signature')
  if (sides.some(({outcome: of}) => of !== 'sign')) return 'a side has not signed'
  if (new Set(sides.map(({signedBy}) => signedBy)).size < sides.length) return 'both sides signed by one'
  if (last.some(({state}) => state !== 'done' && state !== 'passed-over')) return 'approved before all had said'
  if (last.some(({outcome: of}) => of === 'return')) return 'approved over a return'
  return null
}
