// Shared by the forms of an approval request: loading the request, and building its page, which replaces a form that no
// longer applies.

import {type Deps, recordKinds, recordSeen} from '#core'
import {forbidden, orNotFound} from '#lib'
import {hasDeparted} from '#services/accounts'
import type {Note} from '#services/documents'
import {filesSeenBy} from '#services/files'
import {comparisonPanels, signerNotes} from '#services/from-paper'
import {readableOf, timelineFor} from '#services/history'
import {
  type Ctx,
  callout,
  type FormState,
  formGroup,
  idParam,
  type Panel,
  panelsOf,
  type Routes,
  type ShownForm,
  translatorFor,
} from '#web'
import {noteReading} from './decision.actions.ts'
import {decisionPage, type Known} from './decision.page.ts'
import {hasRead, isAbout, knownDecision} from './decision.store.ts'
import {approvalKinds, currentStep, decisionPath, decisionsPath, isIssuedState} from './decision.ts'
import {entitlement} from './entitled.ts'
import {penHolders} from './holders.ts'
import {waiting} from './inbox.store.ts'
import {mayAddScan, mayRecord} from './on-paper.actions.ts'
import type {ApprovalKind} from './paper.ts'
import {stepsSeenBy} from './remarks.ts'
import {requestWarnings} from './request-warnings.ts'
import {requestSeenBy} from './secret-paper.ts'
import {withdrawableSignatures} from './signature-withdrawal.actions.ts'
import {signedRequestIdOf} from './signer-changes.ts'

export const requestView = 'approvals/paper/show'

export const requestForms = (router: Routes, deps: Deps) =>
  formGroup<{decision: Known}>(router, deps, {
    messages: 'decision',
    keyOf: (name) => `decision.${name}`,
    above: ({decision}, t) => [
      {label: t('decision.nav'), href: decisionsPath},
      {label: decision.title, href: decisionPath(decision.id)},
    ],
  })

export type RequestForms = ReturnType<typeof requestForms>

/** `allowed`: the reader may use the form now. */
type Guarded = {decision: Known; allowed: boolean}

/**
 * Builds the form options that show a form only while it is `allowed`. If another user acted first, the request's
 * current page is shown instead, with the entered text preserved.
 */
export const whileAllowed = (deps: Deps) => ({
  version: ({decision}: Guarded) => decision.version,
  view: ({allowed}: Guarded) => (allowed ? 'form' : requestView),
  model({decision, allowed}: Guarded, {state, page}: ShownForm, ctx: Ctx) {
    if (allowed) return page()
    if (!state.refused) throw forbidden()
    return requestPage(ctx, deps, decision, state)
  },
})

export const mayRecall = (decision: Known): boolean => decision.state === 'open' && decision.isOwn

/** The request named in the path, if this reader may know of it. */
export async function requestOf(ctx: Ctx, deps: Deps): Promise<Known> {
  return orNotFound(await knownDecision(deps.db, ctx.state.caller.ability, idParam(ctx)))
}

/**
 * Loads the request in the URL or, if that request only holds the signer's corrections, the original request that has
 * the memorandum.
 */
export async function memorandumRequestOf(ctx: Ctx, deps: Deps): Promise<Known> {
  const decision = await requestOf(ctx, deps)
  const signedId = signedRequestIdOf(decision)
  return signedId ? orNotFound(await knownDecision(deps.db, ctx.state.caller.ability, signedId)) : decision
}

async function panelsBeside(
  ctx: Ctx,
  deps: Deps,
  kind: ApprovalKind,
  decision: Known,
  doubt?: string,
): Promise<Panel[]> {
  const {caller, lang} = ctx.state
  const id = decision.subjectId
  const panels = [
    ...(await comparisonPanels(deps, caller, {subject: 'Decision', id: decision.id}, lang)),
    ...(await panelsOf(deps, caller, {subject: kind.subject, id, paperAct: kind.paperAct}, lang)),
  ]
  return doubt ? [{view: 'partials/callout', model: callout('info', null, doubt)}, ...panels] : panels
}

export async function requestPage(ctx: Ctx, deps: Deps, decision: Known, formState: FormState) {
  const {caller, lang} = ctx.state
  const t = translatorFor(ctx)
  const steps = await stepsSeenBy(deps, caller.ability, decision, t)
  const step = currentStep(steps)
  const today = deps.clock.today()
  const entitled = step ? await entitlement(deps, deps.db, caller.actor, step) : null
  const isDeparted = entitled !== null && (await hasDeparted(deps, deps.db, entitled, today))
  const mine = isDeparted ? null : entitled
  const next = entitled ? undefined : (await waiting(deps.db, caller.ability, 'decide', null))[0]
  const kind = (await approvalKinds(deps.modules)).get(decision.matter)
  const subjects = kind && readableOf(deps.db, caller.ability, recordKinds(deps).get(kind.subject))
  const {results, doubt, differences} = await requestWarnings(deps, caller, decision, lang)
  const page = decisionPage(
    {
      decision: await requestSeenBy(deps, caller.ability, decision),
      steps,
      able: step ? await penHolders(deps, deps.db, step, today) : [],
      noteOn: await signerNotes(
        deps.db,
        steps.some(({onPaper}) => onPaper) ? [decision.id, decision.subjectId] : [],
        t,
      ),
      mine,
      next: next ? {title: next.title, href: decisionPath(next.id)} : null,
      may: {
        recall: mayRecall(decision),
        record: step !== undefined && mayRecord(caller.ability, decision, step),
        addScan: mayAddScan(caller.ability, decision, steps),
        takeBack: withdrawableSignatures(caller.ability, decision, steps).length > 0,
      },
      kindLabel: kind ? t(kind.label) : decision.matter,
      wordsHelp: kind?.remarks?.help,
      subjectHref:
        kind && subjects && (await isAbout(deps.db, decision.id, subjects)) ? kind.href(decision.subjectId) : null,
      files: decision.readable
        ? await filesSeenBy(deps, caller.ability, {subject: 'Decision', id: decision.id}, t)
        : [],
      panels: kind && decision.state === 'open' ? await panelsBeside(ctx, deps, kind, decision, doubt) : [],
      since: await sinceDecided(ctx, deps, decision),
      history: await timelineFor(deps, caller, 'Decision', decision.id, lang),
      formState,
    },
    today,
    t,
  )
  if (mine && !(await hasRead(deps.db, mine.accountId, [decision.id])).has(decision.id))
    await recordSeen(deps, caller, (tx) => noteReading(tx, decision))
  const amend = decision.isOwn && decision.toAmendSince ? `${decisionPath(decision.id)}/amendment` : null
  const items = results.map(({text}) => ({text, href: null}))
  const warnings = items.length > 0 ? {tone: 'attention', title: t('decision.warnings.title'), text: null, items} : null
  const signer = mine ? `&signer=${mine.accountId}` : ''
  const toSign = step && kind?.toSign && page.print ? `${page.print}?part=document${signer}` : null
  const refused = isDeparted ? callout('attention', null, t('decision.problem.departed')) : page.refused
  const annex = step && kind?.separateAnnex?.(caller.ability, decision.subjectId)
  const separateAnnex = annex ? {...annex, label: t(annex.label)} : null
  const needsSummary = lang === 'en' && decision.readable && decision.state === 'open'
  const summary = needsSummary && kind?.summarise ? await kind.summarise(deps.db, decision.subjectId, t) : []
  return {...page, refused, amend, differences, warnings, toSign, separateAnnex, summary}
}

export async function sinceDecided(ctx: Ctx, deps: Deps, {matter, subjectId, state, readable}: Known): Promise<Note[]> {
  if (!readable || !isIssuedState(state)) return []
  return (await approvalKinds(deps.modules)).get(matter)?.since?.(deps.db, subjectId, translatorFor(ctx)) ?? []
}
