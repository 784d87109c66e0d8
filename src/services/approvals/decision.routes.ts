import {z} from 'zod'
import {type Deps, transact} from '#core'
import {idPattern, idsOf, type Message, notFound, Refusal} from '#lib'
import {listRoutes} from '#services/lists'
import {type Ctx, callerOf, correctionReason, field, formGroup, parseFields, type Routes, translatorFor} from '#web'
import {optionalChoice, optionalText} from '#web/fields'
import {recordAmendment} from './amendment.actions.ts'
import {recallRequest, sign, updateRequest} from './decision.actions.ts'
import {signatureFields} from './decision.fields.ts'
import {hasRead, knownDecision, stepsOf} from './decision.store.ts'
import {approvalKinds, currentStep, decisionsPath, outcomesOf} from './decision.ts'
import {folderRoutes} from './folder.routes.ts'
import {inboxPage, type ListedRow, type ListName, listPath, lists} from './inbox.page.ts'
import {countWaiting, proposedByOffice, signedBy, waiting} from './inbox.store.ts'
import {memorandumNumberRoutes} from './memorandum-number.routes.ts'
import {onPaperRoutes} from './on-paper.routes.ts'
import {otherPapers, recordsFromPaper} from './paper-list.ts'
import {showPrint} from './print.routes.ts'
import {correctProposalDay} from './proposal-day.actions.ts'
import {mayRecall, requestForms, requestOf, requestPage, requestView, whileAllowed} from './request-forms.ts'

const one = `${decisionsPath}/:id`

/** The pages of approval requests: reading, giving an opinion, deciding, recording a signature on paper, recalling. */
export function decisionRoutes(router: Routes, deps: Deps): void {
  inboxRoutes(router, deps)
  folderRoutes(router, deps)
  const form = requestForms(router, deps)
  form('signature', {
    path: one,
    postTo: `${one}/signature`,
    load: async (ctx) => ({decision: await requestOf(ctx, deps)}),
    fields: signatureFields,
    view: requestView,
    model: ({decision}, {state}, ctx) => requestPage(ctx, deps, decision, state),
    run: (tx, {decision}, input, {version}) => sign(tx, deps, decision.id, {...input, version}),
    flash: 'decision.said.signed',
  })
  onPaperRoutes(form, deps)
  memorandumNumberRoutes(form, deps)
  async function loadOwnOpenRequest(ctx: Ctx) {
    const decision = await requestOf(ctx, deps)
    return {decision, allowed: mayRecall(decision)}
  }
  form('date', {
    ...whileAllowed(deps),
    path: `${one}/date`,
    load: loadOwnOpenRequest,
    fields: {proposedOn: field.actDay({label: 'decision.date.field'}), reason: correctionReason},
    values: ({decision}) => ({proposedOn: decision.proposedOn}),
    run: (tx, {decision}, input, {version}) => correctProposalDay(tx, deps, decision.id, {...input, version}),
  })
  form('recall', {
    ...whileAllowed(deps),
    path: `${one}/recall`,
    load: loadOwnOpenRequest,
    fields: {reason: field.textarea(2000, {label: 'decision.recall.reason'})},
    run: (tx, {decision}, {reason}, {version}) => recallRequest(tx, deps, decision.id, {reason, version}),
    flash: 'decision.said.recalled',
  })
  form('update', {
    postTo: `${one}/update`,
    load: async (ctx) => ({decision: await requestOf(ctx, deps)}),
    run: (tx, {decision}) => updateRequest(tx, deps, decision.id, 'open'),
    redirect: (location) => location,
  })
  form('amendment', {
    ...whileAllowed(deps),
    path: `${one}/amendment`,
    async load(ctx: Ctx) {
      const decision = await requestOf(ctx, deps)
      return {decision, allowed: decision.isOwn && Boolean(decision.toAmendSince)}
    },
    fields: {reason: field.textarea(2000, {label: 'decision.amendment.reason', rows: 3})},
    run: (tx, {decision}, {reason}) => recordAmendment(tx, deps, decision.id, reason),
  })
  router.get(`${one}/print`, (ctx) => showPrint(ctx, deps))
}


const listQuery = {after: field.hidden(optionalText(26)), show: field.hidden(optionalChoice(['all']))}

function inboxRoutes(router: Routes, deps: Deps): void {
  for (const name of lists)
    listRoutes(router, deps, {
      path: listPath(name),
      view: 'approvals/paper/index',
      page: (ctx) => loadList(ctx, deps, name),
    })
  formGroup(router, deps, {messages: 'decision', back: () => decisionsPath})('signMany', {
    postTo: `${decisionsPath}/signatures`,
    fields: {ids: field.hidden(z.union([z.string(), z.array(z.string())]).optional())},
    handle: (_, {ids = []}, {ctx}) => signMany(ctx, deps, [ids].flat()),
    flash: (message) => message,
  })
}

async function loadList(ctx: Ctx, deps: Deps, name: ListName) {
  const {caller} = ctx.state
  const accountId = caller.actor.accountId ?? ''
  const {after} = parseFields(listQuery, ctx.query)
  if (name === 'paper' && !recordsFromPaper(deps, caller.ability)) throw notFound()
  const rows: ListedRow[] = await rowsOf(deps, ctx, name, accountId, after)
  const read = await hasRead(deps.db, accountId, idsOf(rows))
  const action = permissionOfList[name]
  const counted = action ? Number((await countWaiting(deps.db, caller.ability, action)).count) : null
  const kinds = await approvalKinds(deps.modules)
  const t = translatorFor(ctx)
  return {
    ...inboxPage({name, rows, read, kinds, after, counted}, caller, t),
    otherPapers: name === 'paper' ? await otherPapers(deps, caller, t) : null,
  }
}

/** The permission that the user needs on a request for it to appear in each list. */
const permissionOfList: Partial<Record<ListName, 'decide' | 'record'>> = {waiting: 'decide', paper: 'record'}

function rowsOf({db}: Deps, ctx: Ctx, name: ListName, accountId: string, after: string | null): Promise<ListedRow[]> {
  const {ability} = ctx.state.caller
  if (name === 'proposed') return proposedByOffice(db, ability, after)
  if (name === 'signed') return signedBy(db, {accountId, ability}, after)
  return waiting(db, ability, permissionOfList[name] ?? 'decide', after)
}

/**
 * Signs each request in a transaction of its own, so that one that was changed or decided meanwhile does not stop the
 * others. The form counts as submitted once.
 */
async function signMany(ctx: Ctx, deps: Deps, ticked: string[]): Promise<Message> {
  const {caller} = ctx.state
  const ids = ticked.filter((id) => idPattern.test(id))
  if (ids.length === 0) return {key: 'decision.said.noneChosen'}
  await transact(deps, callerOf(ctx), async () => decisionsPath)
  const read = await hasRead(deps.db, caller.actor.accountId ?? '', ids)
  const results = await Array.fromAsync(
    ids.filter((id) => read.has(id)),
    (id) => agree(deps, caller, id),
  )
  const count = results.filter((each) => each === 'signed').length
  const outdated = results.filter((each) => each === 'outdated').length
  if (outdated > 0) return {key: 'decision.said.someOutdated', values: {count, left: ids.length - count, outdated}}
  return count === ids.length
    ? {key: 'decision.said.signedMany', values: {count}}
    : {key: 'decision.said.signedSome', values: {count, left: ids.length - count}}
}

async function agree(deps: Deps, caller: Ctx['state']['caller'], id: string) {
  try {
    await transact(deps, caller, async (tx) => {
      const known = await knownDecision(tx.db, tx.ability, id)
      const step = currentStep(known ? await stepsOf(tx.db, id) : [])
      if (!known || !step) throw notFound()
      const [outcome] = outcomesOf(step.kind)
      await sign(tx, deps, id, {outcome, words: null, returnTo: null, version: known.version})
    })
    return 'signed'
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    return error.reason.key === 'decision.problem.outdated' ? 'outdated' : 'refused'
  }
}
