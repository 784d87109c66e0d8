import {can, type Deps, recordKinds, recordSeen} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import {type Note, showDocument} from '#services/documents'
import {filesFor, storeFile} from '#services/files'
import {readableOf, timelineFor} from '#services/history'
import {
  type Ctx,
  type FormState,
  field,
  formGroup,
  type Panel,
  panelsOf,
  type Routes,
  type ShownForm,
  translatorFor,
} from '#web'
import {noteReading, recallRequest, recordOnPaper, sign} from './decision.actions.ts'
import {signatureFields} from './decision.fields.ts'
import {decisionPage, type Known, usualAnswer} from './decision.page.ts'
import {hasRead, isAbout, knownDecision, stepsOf} from './decision.store.ts'
import {approvalKinds, currentStep, decisionPath, decisionsPath, isIssuedState, namesOf} from './decision.ts'
import {entitled, entitledSince, entitlement} from './entitled.ts'
import {inboxRoutes} from './inbox.routes.ts'
import {waiting} from './inbox.store.ts'
import {letterheadOf, officeNames} from './office-names.ts'
import type {ApprovalKind} from './paper.ts'
import {paperFields, paperWidgets, scans} from './paper-form.ts'
import {printPage} from './print.page.ts'
import {isSecretRequest} from './secret-paper.ts'

const one = `${decisionsPath}/:id`
const requestView = 'approvals/paper/show'

/** The pages of approval requests: reading, giving an opinion, deciding, recording a signature on paper, recalling. */
export function decisionRoutes(router: Routes, deps: Deps): void {
  inboxRoutes(router, deps)
  const form = formGroup<{decision: Known}>(router, deps, {
    messages: 'decision',
    keyOf: (name) => `decision.${name}`,
    above: ({decision}, t) => [
      {label: t('decision.nav'), href: decisionsPath},
      {label: decision.title, href: decisionPath(decision.id)},
    ],
  })
  // When somebody else acted first, the form gives way to the request as it is now, with what was typed.
  const whileAllowed = {
    version: ({decision}: Guarded) => decision.version,
    view: ({allowed}: Guarded) => (allowed ? 'form' : requestView),
    model({decision, allowed}: Guarded, {state, page}: ShownForm, ctx: Ctx) {
      if (allowed) return page()
      if (!state.refused) throw forbidden()
      return requestPage(ctx, deps, decision, state)
    },
  }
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
  form('paper', {
    ...whileAllowed,
    path: `${one}/paper`,
    load: (ctx: Ctx) => stepToRecord(ctx, deps),
    fields: paperFields,
    widgets: ({step, steps, able}, t) => (step ? paperWidgets(step, steps, able, t) : {}),
    values: ({able}) => ({...usualAnswer, ...(able.length === 1 && {signer: able[0]?.accountId})}),
    async run(tx, {decision: {id}}, {scan, ...input}, {version}) {
      const decision = await recordOnPaper(tx, deps, id, {...input, version})
      await storeFile(tx, {
        name: scan.name,
        bytes: scan.bytes,
        subject: 'Decision',
        subjectId: id,
        unitId: decision.unitId,
        kinds: scans,
        field: 'scan',
        ...((await isSecretRequest({db: tx.db, modules: deps.modules}, decision)) && {sealWith: deps.keys}),
      })
    },
    flash: 'decision.said.recorded',
  })
  form('recall', {
    ...whileAllowed,
    path: `${one}/recall`,
    async load(ctx: Ctx) {
      const decision = await requestOf(ctx, deps)
      return {decision, allowed: mayRecall(ctx, decision)}
    },
    fields: {reason: field.textarea(2000, {label: 'decision.recall.reason'})},
    run: (tx, {decision}, {reason}, {version}) => recallRequest(tx, deps, decision.id, {reason, version}),
    flash: 'decision.said.recalled',
  })
  router.get(`${one}/print`, (ctx) => showPrint(ctx, deps))
}

/** `allowed`: the reader may use the form now. */
type Guarded = {decision: Known; allowed: boolean}

const mayRecall = (ctx: Ctx, decision: Known): boolean =>
  decision.state === 'open' && can(ctx.state.caller.ability, 'recall', 'Decision', decision)

async function stepToRecord(ctx: Ctx, deps: Deps) {
  const decision = await requestOf(ctx, deps)
  const steps = await stepsOf(deps.db, decision.id)
  const step = currentStep(steps)
  const allowed = step !== undefined && can(ctx.state.caller.ability, 'record', 'DecisionStep', step)
  const able = allowed ? await entitledSince(deps, deps.db, step, deps.clock.today()) : []
  return {decision, steps, step, allowed, able}
}

/** The request named in the path, if this reader may know of it. */
async function requestOf(ctx: Ctx, deps: Deps): Promise<Known> {
  const {id = ''} = ctx.params
  const known = idPattern.test(id) ? await knownDecision(deps.db, ctx.state.caller.ability, id) : undefined
  if (!known) throw notFound()
  return known
}

async function panelsBeside(ctx: Ctx, deps: Deps, kind: ApprovalKind, id: string): Promise<Panel[]> {
  const text = await kind.doubt?.(deps.db, id, translatorFor(ctx))
  const panels = await panelsOf(deps, ctx.state.caller, {subject: kind.subject, id}, ctx.state.lang)
  return text ? [{view: 'partials/callout', model: {tone: 'info', title: null, text, items: []}}, ...panels] : panels
}

async function requestPage(ctx: Ctx, deps: Deps, decision: Known, formState: FormState) {
  const {caller, lang} = ctx.state
  const t = translatorFor(ctx)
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
        recall: mayRecall(ctx, decision),
        record: step !== undefined && can(caller.ability, 'record', 'DecisionStep', step),
      },
      kindLabel: kind ? t(kind.label) : decision.matter,
      subjectHref:
        kind && subjects && (await isAbout(deps.db, decision.id, subjects)) ? kind.href(decision.subjectId) : null,
      files: decision.readable ? await filesFor(deps, 'Decision', decision.id, t) : [],
      panels: kind && decision.state === 'open' ? await panelsBeside(ctx, deps, kind, decision.subjectId) : [],
      since: await sinceDecided(ctx, deps, decision),
      history: await timelineFor(deps, caller, 'Decision', decision.id, lang),
      formState,
    },
    today,
    t,
  )
  if (mine && !(await hasRead(deps.db, mine.accountId, [decision.id])).has(decision.id))
    await recordSeen(deps, caller, (tx) => noteReading(tx, decision))
  return page
}

async function sinceDecided(ctx: Ctx, deps: Deps, {matter, subjectId, state, readable}: Known): Promise<Note[]> {
  if (!readable || !isIssuedState(state)) return []
  return (await approvalKinds(deps.modules)).get(matter)?.since?.(deps.db, subjectId, translatorFor(ctx)) ?? []
}

async function showPrint(ctx: Ctx, deps: Deps): Promise<void> {
  const decision = await requestOf(ctx, deps)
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
