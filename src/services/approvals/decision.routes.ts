import {can, type Deps, recordSeen, transact} from '#core'
import {forbidden, idPattern, invalid, notFound} from '#lib'
import {type Note, showDocument} from '#services/documents'
import {filesFor, storeFile} from '#services/files'
import {readableOf, recordKinds, timelineFor} from '#services/history'
import {
  type Ctx,
  callerOf,
  type Done,
  type FormState,
  formRoute,
  type Panel,
  panelsOf,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {readForm} from '#web/fields'
import {noteReading, recallRequest, recordOnPaper, sign} from './decision.actions.ts'
import {decisionPage, type Known} from './decision.page.ts'
import {hasRead, isAbout, knownDecision, stepsOf} from './decision.store.ts'
import {
  approvalKinds,
  currentStep,
  decisionPath,
  decisionsPath,
  isIssuedState,
  namesOf,
  newPaperSignature,
  newSignature,
  recall,
} from './decision.ts'
import {entitled, entitledSince, entitlement} from './entitled.ts'
import {inboxRoutes} from './inbox.routes.ts'
import {waiting} from './inbox.store.ts'
import {letterheadOf, officeNames} from './office-names.ts'
import type {ApprovalKind} from './paper.ts'
import {paperForm, recallForm, scans} from './paper-form.page.ts'
import {printPage} from './print.page.ts'
import {isSecretRequest} from './secret-paper.ts'

const one = `${decisionsPath}/:id`

/** The pages of approval requests: reading, giving an opinion, deciding, recording a signature on paper, recalling. */
export function decisionRoutes(router: Routes, deps: Deps): void {
  inboxRoutes(router, deps)
  formRoute(router, {
    path: one,
    action: `${one}/signature`,
    show: (ctx, formState) => showPaper(ctx, deps, formState),
    submit: (ctx) => signOne(ctx, deps),
  })
  formRoute(router, {
    path: `${one}/paper`,
    show: (ctx, formState) => showPaperForm(ctx, deps, formState),
    submit: (ctx) => recordPaper(ctx, deps),
  })
  formRoute(router, {
    path: `${one}/recall`,
    show: (ctx, formState) => showRecall(ctx, deps, formState),
    submit: (ctx) => takeBack(ctx, deps),
  })
  router.get(`${one}/print`, (ctx) => showPrint(ctx, deps))
}

/** The request named in the path, if this reader may know of it. */
async function paperOf(ctx: Ctx, deps: Deps): Promise<Known> {
  const {id = ''} = ctx.params
  const known = idPattern.test(id) ? await knownDecision(deps.db, ctx.state.caller.ability, id) : undefined
  if (!known) throw notFound()
  return known
}

async function besidePaper(ctx: Ctx, deps: Deps, kind: ApprovalKind, id: string): Promise<Panel[]> {
  const text = await kind.doubt?.(deps.db, id, translatorFor(ctx))
  const panels = await panelsOf(deps, ctx.state.caller, {subject: kind.subject, id}, ctx.state.lang)
  return text ? [{view: 'partials/callout', model: {tone: 'info', title: null, text, items: []}}, ...panels] : panels
}

async function showPaper(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {caller, lang} = ctx.state
  const t = translatorFor(ctx)
  const decision = await paperOf(ctx, deps)
  const steps = await stepsOf(deps.db, decision.id)
  const step = currentStep(steps)
  const today = deps.clock.today()
  const mine = step ? await entitlement(deps, deps.db, caller.actor, step) : null
  const next = mine ? undefined : (await waiting(deps.db, caller.ability, 'decide', null))[0]
  const kind = (await approvalKinds(deps.modules)).get(decision.matter)
  const subjects = kind && readableOf(deps.db, caller.ability, recordKinds(deps).get(kind.subject))
  const page = decisionPage(
    {
      decision,
      steps,
      able: step ? await entitled(deps, deps.db, step, today) : [],
      mine,
      next: next ? {title: next.title, href: decisionPath(next.id)} : null,
      may: {
        recall: decision.state === 'open' && can(caller.ability, 'recall', 'Decision', decision),
        record: step !== undefined && can(caller.ability, 'record', 'DecisionStep', step),
      },
      kindLabel: kind ? t(kind.label) : decision.matter,
      subjectHref:
        kind && subjects && (await isAbout(deps.db, decision.id, subjects)) ? kind.href(decision.subjectId) : null,
      files: decision.readable ? await filesFor(deps, 'Decision', decision.id, t) : [],
      panels: kind && decision.state === 'open' ? await besidePaper(ctx, deps, kind, decision.subjectId) : [],
      since: await sinceDecided(ctx, deps, decision),
      history: await timelineFor(deps, caller, 'Decision', decision.id, lang),
      formState,
    },
    today,
    t,
  )
  if (mine && !(await hasRead(deps.db, mine.accountId, [decision.id])).has(decision.id))
    await recordSeen(deps, caller, (tx) => noteReading(tx, decision))
  show(ctx, deps, 'approvals/paper/show', page, formState.status)
}

async function sinceDecided(ctx: Ctx, deps: Deps, {matter, subjectId, state, readable}: Known): Promise<Note[]> {
  if (!readable || !isIssuedState(state)) return []
  return (await approvalKinds(deps.modules)).get(matter)?.since?.(deps.db, subjectId, translatorFor(ctx)) ?? []
}

async function signOne(ctx: Ctx, deps: Deps): Promise<Done> {
  const {id} = await paperOf(ctx, deps)
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    await sign(tx, deps, id, readForm(newSignature, ctx.state.body))
    return decisionPath(id)
  })
  return {location, flash: {key: 'decision.said.signed'}}
}

async function showPaperForm(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const decision = await paperOf(ctx, deps)
  const steps = await stepsOf(deps.db, decision.id)
  const step = currentStep(steps)
  if (!step || !can(ctx.state.caller.ability, 'record', 'DecisionStep', step)) return noMore(ctx, deps, formState)
  const able = await entitledSince(deps, deps.db, step, deps.clock.today())
  const page = paperForm({decision, step, steps, able}, formState, translatorFor(ctx))
  show(ctx, deps, 'form', page, formState.status)
}

/** When somebody else acted first, shows the request as it is now, with what was typed. @throws Refusal forbidden */
function noMore(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  if (!formState.refused) throw forbidden()
  return showPaper(ctx, deps, formState)
}

async function recordPaper(ctx: Ctx, deps: Deps): Promise<Done> {
  const {id} = await paperOf(ctx, deps)
  const upload = ctx.state.uploads.find(({field}) => field === 'scan')
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    const missing = upload ? [] : [{field: 'scan', message: {key: 'decision.problem.scan'}}]
    const input = readForm(newPaperSignature, ctx.state.body, missing)
    if (!upload) throw invalid(missing)
    const decision = await recordOnPaper(tx, deps, id, input)
    await storeFile(tx, {
      name: upload.name,
      bytes: upload.bytes,
      subject: 'Decision',
      subjectId: id,
      unitId: decision.unitId,
      kinds: scans,
      field: 'scan',
      ...((await isSecretRequest({db: tx.db, modules: deps.modules}, decision)) && {sealWith: deps.keys}),
    })
    return decisionPath(id)
  })
  return {location, flash: {key: 'decision.said.recorded'}}
}

async function showRecall(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const decision = await paperOf(ctx, deps)
  if (decision.state !== 'open' || !can(ctx.state.caller.ability, 'recall', 'Decision', decision))
    return noMore(ctx, deps, formState)
  show(ctx, deps, 'form', recallForm(decision, formState, translatorFor(ctx)), formState.status)
}

async function takeBack(ctx: Ctx, deps: Deps): Promise<Done> {
  const {id} = await paperOf(ctx, deps)
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    await recallRequest(tx, deps, id, readForm(recall, ctx.state.body))
    return decisionPath(id)
  })
  return {location, flash: {key: 'decision.said.recalled'}}
}

async function showPrint(ctx: Ctx, deps: Deps): Promise<void> {
  const decision = await paperOf(ctx, deps)
  if (!decision.readable) throw notFound()
  const {unitId, proposedOn} = decision
  const frozen = namesOf(decision)
  const now = await officeNames(deps, deps.db, unitId)
  const model = printPage({
    decision,
    steps: await stepsOf(deps.db, decision.id),
    names: frozen?.office && frozen.unit ? {...frozen, office: frozen.office, unit: frozen.unit} : now,
    from: frozen?.letterhead ?? (await letterheadOf(deps, deps.db, unitId, proposedOn)),
    origin: deps.config.publicUrl ?? ctx.origin,
  })
  const secrecy = (await approvalKinds(deps.modules)).get(decision.matter)?.secrecy ?? null
  await showDocument(ctx, deps, 'approvals/paper/print', {...model, secrecy}, await sinceDecided(ctx, deps, decision))
}
