import {z} from 'zod'
import {type Deps, transact} from '#core'
import {idPattern, type Message, notFound, pluckIds, Refusal} from '#lib'
import {serveList} from '#services/lists'
import {addSignatureForm} from '#services/signatures'
import {
  type Ctx,
  correctionReason,
  field,
  formGroup,
  getCallerWithSubmissionId,
  parseFields,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {optionalChoice, optionalText} from '#web/fields'
import {recordAmendment} from './amendment.actions.ts'
import {recallRequest, replaceOutdatedRequest, signApprovalRequest} from './decision.actions.ts'
import {signatureFields} from './decision.fields.ts'
import {filterReadDecisionIds, findVisibleDecision, listDecisionSteps} from './decision.store.ts'
import {currentStep, decisionsPath, listStepOutcomes, loadApprovalKinds} from './decision.ts'
import {batchSigningRoutes} from './folder.routes.ts'
import {inboxListPath, inboxPage} from './inbox.page.ts'
import {countWaitingRequests, listWaitingRequests} from './inbox.store.ts'
import {loadMemorandumEditor} from './memorandum-number.ts'
import {paperSignatureRoutes} from './on-paper.routes.ts'
import {outForSignaturePage} from './out-for-signature.ts'
import {showRequestPrint} from './print.routes.ts'
import {correctSubmissionDate} from './proposal-day.actions.ts'
import {lists} from './request.list.ts'
import {
  approvalRequestPage,
  approvalRequestViewPath,
  buildGuardedApprovalFormOptions,
  canRecallRequest,
  createRequestForms,
  loadDecisionFromPath,
  loadMemorandumRequest,
} from './request-forms.ts'

const requestPathPattern = `${decisionsPath}/:id`

/** The pages of approval requests: reading, giving an opinion, deciding, recording a signature on paper, recalling. */
export function decisionRoutes(router: Routes, deps: Deps): void {
  inboxRoutes(router, deps)
  batchSigningRoutes(router, deps)
  const form = createRequestForms(router, deps)
  form('signature', {
    path: requestPathPattern,
    postTo: `${requestPathPattern}/signature`,
    load: async (ctx) => ({decision: await loadDecisionFromPath(ctx, deps)}),
    fields: signatureFields,
    view: approvalRequestViewPath,
    model: ({decision}, {state}, ctx) => approvalRequestPage(ctx, deps, decision, state),
    run: (tx, {decision}, input, {version}) => signApprovalRequest(tx, deps, decision.id, {...input, version}),
    flash: 'decision.said.signed',
  })
  paperSignatureRoutes(form, deps)
  addSignatureForm(router, deps, `${requestPathPattern}/number`, async (reading, ctx) =>
    loadMemorandumEditor(reading, await loadMemorandumRequest(ctx, reading)),
  )
  async function loadOwnOpenRequest(ctx: Ctx) {
    const decision = await loadDecisionFromPath(ctx, deps)
    return {decision, allowed: canRecallRequest(decision)}
  }
  form('date', {
    ...buildGuardedApprovalFormOptions(deps),
    path: `${requestPathPattern}/date`,
    load: loadOwnOpenRequest,
    fields: {proposedOn: field.actDay({label: 'decision.date.field'}), reason: correctionReason},
    values: ({decision}) => ({proposedOn: decision.proposedOn}),
    run: (tx, {decision}, input, {version}) => correctSubmissionDate(tx, deps, decision.id, {...input, version}),
  })
  form('recall', {
    ...buildGuardedApprovalFormOptions(deps),
    path: `${requestPathPattern}/recall`,
    load: loadOwnOpenRequest,
    fields: {reason: field.textarea(2000, {label: 'decision.recall.reason'})},
    run: (tx, {decision}, {reason}, {version}) => recallRequest(tx, deps, decision.id, {reason, version}),
    flash: 'decision.said.recalled',
  })
  form('update', {
    postTo: `${requestPathPattern}/update`,
    load: async (ctx) => ({decision: await loadDecisionFromPath(ctx, deps)}),
    run: (tx, {decision}) => replaceOutdatedRequest(tx, deps, decision.id, 'open'),
    redirect: (location) => location,
  })
  form('amendment', {
    ...buildGuardedApprovalFormOptions(deps),
    path: `${requestPathPattern}/amendment`,
    async load(ctx: Ctx) {
      const decision = await loadDecisionFromPath(ctx, deps)
      return {decision, allowed: decision.isOwn && Boolean(decision.toAmendSince)}
    },
    fields: {reason: field.textarea(2000, {label: 'decision.amendment.reason', rows: 3})},
    run: (tx, {decision}, {reason}) => recordAmendment(tx, deps, decision.id, reason),
  })
  router.get(`${requestPathPattern}/print`, (ctx) => showRequestPrint(ctx, deps))
}

const listQuery = {after: field.hidden(optionalText(40)), show: field.hidden(optionalChoice(['all']))}

function inboxRoutes(router: Routes, deps: Deps): void {
  router.get(decisionsPath, async (ctx) => show(ctx, deps, 'approvals/paper/index', await loadInbox(ctx, deps)))
  router.get(inboxListPath('paper'), async (ctx) => {
    const {caller, lang} = ctx.state
    const {after} = parseFields(listQuery, ctx.query)
    show(ctx, deps, 'approvals/paper/out', await outForSignaturePage(deps, caller, lang, after))
  })
  for (const list of lists) serveList(router, deps, list)
  formGroup(router, deps, {messages: 'decision', back: () => decisionsPath})('signMany', {
    postTo: `${decisionsPath}/signatures`,
    fields: {ids: field.hidden(z.union([z.string(), z.array(z.string())]).optional())},
    handle: (_, {ids = []}, {ctx}) => signMany(ctx, deps, [ids].flat()),
    flash: (message) => message,
  })
}

async function loadInbox(ctx: Ctx, {db, modules}: Deps) {
  const {caller} = ctx.state
  const {after} = parseFields(listQuery, ctx.query)
  const rows = await listWaitingRequests(db, caller.ability, after)
  const read = await filterReadDecisionIds(db, caller.actor.accountId ?? '', pluckIds(rows))
  const total = Number((await countWaitingRequests(db, caller.ability)).count)
  return inboxPage({rows, read, kinds: await loadApprovalKinds(modules), after, total}, caller, translatorFor(ctx))
}

/**
 * Signs several approval requests, each in its own transaction, so that one request that has since changed does not
 * block the others. The check against double submission applies to the batch as a whole.
 */
async function signMany(ctx: Ctx, deps: Deps, ticked: string[]): Promise<Message> {
  const {caller} = ctx.state
  const ids = ticked.filter((id) => idPattern.test(id))
  if (ids.length === 0) return {key: 'decision.said.noneChosen'}
  await transact(deps, getCallerWithSubmissionId(ctx), async () => decisionsPath)
  const read = await filterReadDecisionIds(deps.db, caller.actor.accountId ?? '', ids)
  const results = await Array.fromAsync(
    ids.filter((id) => read.has(id)),
    (id) => signInFavour(deps, caller, id),
  )
  const count = results.filter((each) => each === 'signed').length
  const outdated = results.filter((each) => each === 'outdated').length
  if (outdated > 0) return {key: 'decision.said.someOutdated', values: {count, left: ids.length - count, outdated}}
  return count === ids.length
    ? {key: 'decision.said.signedMany', values: {count}}
    : {key: 'decision.said.signedSome', values: {count, left: ids.length - count}}
}

async function signInFavour(deps: Deps, caller: Ctx['state']['caller'], id: string) {
  try {
    await transact(deps, caller, async (tx) => {
      const known = await findVisibleDecision(tx.db, tx.ability, id)
      const step = currentStep(known ? await listDecisionSteps(tx.db, id) : [])
      if (!known || !step) throw notFound()
      const [outcome] = listStepOutcomes(step.kind)
      await signApprovalRequest(tx, deps, id, {outcome, words: null, returnTo: null, version: known.version})
    })
    return 'signed'
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    return error.reason.key === 'decision.problem.outdated' ? 'outdated' : 'refused'
  }
}
