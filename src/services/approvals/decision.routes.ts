import {can, inWork, type Parts, recordSeen} from '#core'
import {forbidden, idPattern, invalid, notFound} from '#lib'
import {type Note, showDocument} from '#services/documents'
import {filesFor, storeFile} from '#services/files'
import {readableOf, recordKinds, timelineFor} from '#services/history'
import {
  type Ctx,
  callerOf,
  type Done,
  formRoute,
  type Given,
  type Panel,
  panelsOf,
  type Routes,
  show,
  wordsFor,
} from '#web'
import {readForm} from '#web/fields'
import {noteReading, recallPaper, recordOnPaper, sign} from './decision.actions.ts'
import {decisionPage, type Known} from './decision.page.ts'
import {hasRead, isAbout, knownDecision, stepsOf} from './decision.store.ts'
import {
  currentStep,
  decisionAddress,
  decisionsAddress,
  namesOf,
  newPaperSignature,
  newSignature,
  paperKinds,
  recall,
  wentOut,
} from './decision.ts'
import {entitled, entitledSince, entitlement} from './entitled.ts'
import {inboxRoutes} from './inbox.routes.ts'
import {waiting} from './inbox.store.ts'
import {letterheadOf, officeNames} from './office-names.ts'
import type {PaperKind} from './paper.ts'
import {paperForm, recallForm, scans} from './paper-form.page.ts'
import {printPage} from './print.page.ts'
import {isSecretPaper} from './secret-paper.ts'

const one = `${decisionsAddress}/:id`

/** The pages of papers: reading, giving an opinion, deciding, recording what was signed on paper, recalling. */
export function decisionRoutes(router: Routes, parts: Parts): void {
  inboxRoutes(router, parts)
  formRoute(router, {
    path: one,
    action: `${one}/signature`,
    show: (ctx, given) => showPaper(ctx, parts, given),
    submit: (ctx) => signOne(ctx, parts),
  })
  formRoute(router, {
    path: `${one}/paper`,
    show: (ctx, given) => showPaperForm(ctx, parts, given),
    submit: (ctx) => recordPaper(ctx, parts),
  })
  formRoute(router, {
    path: `${one}/recall`,
    show: (ctx, given) => showRecall(ctx, parts, given),
    submit: (ctx) => takeBack(ctx, parts),
  })
  router.get(`${one}/print`, (ctx) => showPrint(ctx as Ctx, parts))
}

/** The paper of this address, as far as this reader may know of it. */
async function paperOf(ctx: Ctx, parts: Parts): Promise<Known> {
  const {id = ''} = ctx.params
  const known = idPattern.test(id) ? await knownDecision(parts.db, ctx.state.caller.ability, id) : undefined
  if (!known) throw notFound()
  return known
}

async function besidePaper(ctx: Ctx, parts: Parts, kind: PaperKind, id: string): Promise<Panel[]> {
  const text = await kind.doubt?.(parts.db, id, wordsFor(ctx))
  const panels = await panelsOf(parts, ctx.state.caller, {subject: kind.subject, id}, ctx.state.lang)
  return text ? [{view: 'partials/callout', model: {tone: 'info', title: null, text, items: []}}, ...panels] : panels
}

async function showPaper(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  const {caller, lang} = ctx.state
  const t = wordsFor(ctx)
  const decision = await paperOf(ctx, parts)
  const steps = await stepsOf(parts.db, decision.id)
  const step = currentStep(steps)
  const today = parts.clock.today()
  const mine = step ? await entitlement(parts, parts.db, caller.actor, step) : null
  const next = mine ? undefined : (await waiting(parts.db, caller.ability, 'decide', null))[0]
  const kind = (await paperKinds(parts.slices)).get(decision.matter)
  const subjects = kind && readableOf(parts.db, caller.ability, recordKinds(parts).get(kind.subject))
  const page = decisionPage(
    {
      decision,
      steps,
      able: step ? await entitled(parts, parts.db, step, today) : [],
      mine,
      next: next ? {title: next.title, href: decisionAddress(next.id)} : null,
      may: {
        recall: decision.state === 'open' && can(caller.ability, 'recall', 'Decision', decision),
        record: step !== undefined && can(caller.ability, 'record', 'DecisionStep', step),
      },
      kindLabel: kind ? t(kind.label) : decision.matter,
      subjectHref:
        kind && subjects && (await isAbout(parts.db, decision.id, subjects)) ? kind.href(decision.subjectId) : null,
      files: decision.readable ? await filesFor(parts, 'Decision', decision.id, t) : [],
      panels: kind && decision.state === 'open' ? await besidePaper(ctx, parts, kind, decision.subjectId) : [],
      since: await sinceDecided(ctx, parts, decision),
      history: await timelineFor(parts, caller, 'Decision', decision.id, lang),
      given,
    },
    today,
    t,
  )
  if (mine && !(await hasRead(parts.db, mine.accountId, [decision.id])).has(decision.id))
    await recordSeen(parts, caller, (work) => noteReading(work, decision))
  show(ctx, parts, 'approvals/paper/show', page, given.status)
}

async function sinceDecided(ctx: Ctx, parts: Parts, {matter, subjectId, state, readable}: Known): Promise<Note[]> {
  if (!readable || !wentOut(state)) return []
  return (await paperKinds(parts.slices)).get(matter)?.since?.(parts.db, subjectId, wordsFor(ctx)) ?? []
}

async function signOne(ctx: Ctx, parts: Parts): Promise<Done> {
  const {id} = await paperOf(ctx, parts)
  const location = await inWork(parts, callerOf(ctx), async (work) => {
    await sign(work, parts, id, readForm(newSignature, ctx.state.body))
    return decisionAddress(id)
  })
  return {location, said: {key: 'decision.said.signed'}}
}

async function showPaperForm(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  const decision = await paperOf(ctx, parts)
  const steps = await stepsOf(parts.db, decision.id)
  const step = currentStep(steps)
  if (!step || !can(ctx.state.caller.ability, 'record', 'DecisionStep', step)) return noMore(ctx, parts, given)
  const able = await entitledSince(parts, parts.db, step, parts.clock.today())
  const page = paperForm({decision, step, steps, able}, given, wordsFor(ctx))
  show(ctx, parts, 'form', page, given.status)
}

/**
 * Answers a form that somebody else overtook with the paper as it is now, and with what was typed. @throws Refusal
 * forbidden
 */
function noMore(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  if (!given.refused) throw forbidden()
  return showPaper(ctx, parts, given)
}

async function recordPaper(ctx: Ctx, parts: Parts): Promise<Done> {
  const {id} = await paperOf(ctx, parts)
  const upload = ctx.state.uploads.find(({field}) => field === 'scan')
  const location = await inWork(parts, callerOf(ctx), async (work) => {
    const missing = upload ? [] : [{field: 'scan', message: {key: 'decision.problem.scan'}}]
    const given = readForm(newPaperSignature, ctx.state.body, missing)
    if (!upload) throw invalid(missing)
    const decision = await recordOnPaper(work, parts, id, given)
    await storeFile(work, {
      name: upload.name,
      bytes: upload.bytes,
      subject: 'Decision',
      subjectId: id,
      unitId: decision.unitId,
      kinds: scans,
      field: 'scan',
      ...((await isSecretPaper({db: work.db, slices: parts.slices}, decision)) && {sealWith: parts.keys}),
    })
    return decisionAddress(id)
  })
  return {location, said: {key: 'decision.said.recorded'}}
}

async function showRecall(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  const decision = await paperOf(ctx, parts)
  if (decision.state !== 'open' || !can(ctx.state.caller.ability, 'recall', 'Decision', decision))
    return noMore(ctx, parts, given)
  show(ctx, parts, 'form', recallForm(decision, given, wordsFor(ctx)), given.status)
}

async function takeBack(ctx: Ctx, parts: Parts): Promise<Done> {
  const {id} = await paperOf(ctx, parts)
  const location = await inWork(parts, callerOf(ctx), async (work) => {
    await recallPaper(work, parts, id, readForm(recall, ctx.state.body))
    return decisionAddress(id)
  })
  return {location, said: {key: 'decision.said.recalled'}}
}

async function showPrint(ctx: Ctx, parts: Parts): Promise<void> {
  const decision = await paperOf(ctx, parts)
  if (!decision.readable) throw notFound()
  const {unitId, proposedOn} = decision
  const kept = namesOf(decision)
  const now = await officeNames(parts, parts.db, unitId)
  const model = printPage({
    decision,
    steps: await stepsOf(parts.db, decision.id),
    names: kept?.office && kept.unit ? {...kept, office: kept.office, unit: kept.unit} : now,
    from: kept?.letterhead ?? (await letterheadOf(parts, parts.db, unitId, proposedOn)),
    origin: parts.config.publicUrl ?? ctx.origin,
  })
  const secrecy = (await paperKinds(parts.slices)).get(decision.matter)?.secrecy ?? null
  await showDocument(ctx, parts, 'approvals/paper/print', {...model, secrecy}, await sinceDecided(ctx, parts, decision))
}
