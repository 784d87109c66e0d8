// Helpers shared by the forms on an approval request. They load the request and build its page. That page is shown
// instead of a form that can no longer be used, for example because another user acted first.

import {type Deps, isDiskFullError, recordKinds, recordReadAccess} from '#core'
import {forbidden, orNotFound} from '#lib'
import {hasDeparted} from '#services/accounts'
import type {DocumentNote} from '#services/documents'
import {listFileViewsForUser} from '#services/files'
import {loadTimeline, selectReadableIds} from '#services/history'
import {comparisonPanels, findSigningAuthority, listWithdrawnScanIds, type SigningAuthority} from '#services/signatures'
import {
  type Ctx,
  callout,
  type FormState,
  type FormViewContext,
  formGroup,
  idParam,
  loadRecordPanels,
  type Panel,
  type Routes,
  translatorFor,
} from '#web'
import type {ApprovalKind} from './approval-request.ts'
import {markRequestRead} from './decision.actions.ts'
import {decisionPage, type VisibleDecision} from './decision.page.ts'
import {filterReadDecisionIds, findVisibleDecision, isRequestForAnyOfRecords} from './decision.store.ts'
import {
  canRecordPaperSignature,
  currentStep,
  decisionPath,
  decisionsPath,
  isSuccessfulDecisionState,
  loadApprovalKinds,
  requestSignedAct,
} from './decision.ts'
import {listWaitingRequests} from './inbox.store.ts'
import {loadRedactedApprovalSteps} from './remarks.ts'
import {excludeBarredDelegates, listStepSigners} from './request-signer.ts'
import {loadApprovalRequestWarnings} from './request-warnings.ts'
import {isSecretRequest, redactRequestForUser} from './secret-request.ts'
import {findReopeningProblem, listWithdrawableSignatures} from './signature-withdrawal.actions.ts'
import {getSignedRequestId} from './signer-changes.ts'
import type {DecisionStepTable} from './tables.ts'
import {toWarningLines} from './warning-lines.ts'

export const approvalRequestViewPath = 'approvals/paper/show'

export const createRequestForms = (router: Routes, deps: Deps) =>
  formGroup<{decision: VisibleDecision}>(router, deps, {
    messages: 'decision',
    keyOf: (name) => `decision.${name}`,
    above: ({decision}, t) => [
      {label: t('decision.nav'), href: decisionsPath},
      {label: decision.title, href: decisionPath(decision.id)},
    ],
  })

export type RequestForms = ReturnType<typeof createRequestForms>

/** An approval request loaded for a form. `allowed` is true if the user may use that form now. */
type Guarded = {decision: VisibleDecision; allowed: boolean}

/**
 * Builds the form options that show a form only while it is `allowed`. If another user acted first, the request's
 * current page is shown instead, with the entered text preserved.
 */
export const buildGuardedApprovalFormOptions = (deps: Deps) => ({
  version: ({decision}: Guarded) => decision.version,
  view: ({allowed}: Guarded) => (allowed ? 'form' : approvalRequestViewPath),
  model({decision, allowed}: Guarded, {state, page}: FormViewContext, ctx: Ctx) {
    if (allowed) return page()
    if (!state.refused) throw forbidden()
    return approvalRequestPage(ctx, deps, decision, state)
  },
})

export const canRecallRequest = (decision: VisibleDecision): boolean => decision.state === 'open' && decision.isOwn

/**
 * Loads the approval request whose ID is in the URL. Responds with 'not found' unless the user may read it or follow
 * its progress.
 */
export async function loadDecisionFromPath(ctx: Ctx, deps: Deps): Promise<VisibleDecision> {
  return orNotFound(await findVisibleDecision(deps.db, ctx.state.caller.ability, idParam(ctx)))
}

/**
 * Loads the approval request that has the signed memorandum. This is normally the request in the URL. If that request
 * was created only to store the signer's handwritten corrections, the original request is loaded instead.
 */
export async function loadMemorandumRequest(ctx: Ctx, deps: Deps): Promise<VisibleDecision> {
  const decision = await loadDecisionFromPath(ctx, deps)
  const signedId = getSignedRequestId(decision)
  return signedId ? orNotFound(await findVisibleDecision(deps.db, ctx.state.caller.ability, signedId)) : decision
}

async function panelsBeside(
  ctx: Ctx,
  deps: Deps,
  kind: ApprovalKind,
  decision: VisibleDecision,
  doubt?: string,
): Promise<Panel[]> {
  const {caller, lang} = ctx.state
  const id = decision.subjectId
  const panels = [
    ...(await comparisonPanels(deps, caller, {subject: 'Decision', id: decision.id}, lang)),
    ...(await loadRecordPanels(deps, caller, {subject: kind.subject, id, paperAct: kind.paperAct}, lang)),
  ]
  return doubt ? [{view: 'partials/callout', model: callout('info', null, doubt)}, ...panels] : panels
}

/** Returns the key of the message that says why somebody with the permission cannot sign a step, or null. */
async function findSigningObstacle(deps: Deps, step: DecisionStepTable, signer: SigningAuthority) {
  if (await hasDeparted(deps, deps.db, signer, deps.clock.today())) return 'decision.problem.departed'
  const allowed = await excludeBarredDelegates(deps, deps.db, step, [signer])
  return allowed.length === 0 ? 'decision.problem.delegateOfDelegate' : null
}

/** Lists a request's scans, and adds a mark to the name of each scan whose signature was withdrawn. */
async function listRequestScans(ctx: Ctx, deps: Deps, id: string) {
  const t = translatorFor(ctx)
  const files = await listFileViewsForUser(deps, ctx.state.caller.ability, {subject: 'Decision', id}, t)
  const withdrawn = files.length > 0 ? await listWithdrawnScanIds(deps.db, id) : []
  return files.map((file) =>
    withdrawn.includes(file.id) ? {...file, name: t('decision.withdrawal.scan', {name: file.name})} : file,
  )
}

export async function approvalRequestPage(ctx: Ctx, deps: Deps, decision: VisibleDecision, formState: FormState) {
  const {caller, lang} = ctx.state
  const t = translatorFor(ctx)
  const steps = await loadRedactedApprovalSteps(deps, caller.ability, decision, t)
  const step = currentStep(steps)
  const today = deps.clock.today()
  const entitled = step ? await findSigningAuthority(deps, deps.db, caller.actor, step) : null
  const obstacle = step && entitled && (await findSigningObstacle(deps, step, entitled))
  const mine = obstacle ? null : entitled
  const withdrawable = listWithdrawableSignatures(caller.ability, decision, steps)
  const next = entitled ? undefined : (await listWaitingRequests(deps.db, caller.ability, null))[0]
  const kind = (await loadApprovalKinds(deps.modules)).get(decision.matter)
  const subjects = kind && selectReadableIds(deps.db, caller.ability, recordKinds(deps).get(kind.subject))
  const {results, doubt, differences} = await loadApprovalRequestWarnings(deps, caller, decision, {
    lang,
    isForProposer: decision.isOwn && !mine,
  })
  const page = decisionPage(
    {
      decision: await redactRequestForUser(deps, caller.ability, decision),
      steps,
      able: step
        ? await excludeBarredDelegates(deps, deps.db, step, await listStepSigners(deps, deps.db, step, today))
        : [],
      mine,
      next: next ? {title: next.title, href: decisionPath(next.id)} : null,
      may: {
        recall: canRecallRequest(decision),
        record: step !== undefined && canRecordPaperSignature(caller.ability, decision, step),
        correct: steps.filter(
          (each) => each.act === requestSignedAct && canRecordPaperSignature(caller.ability, decision, each),
        ),
        withdraw: withdrawable.length > 0 && (await findReopeningProblem(deps, deps.db, decision)) ? [] : withdrawable,
      },
      kindLabel: kind ? t(kind.label) : decision.matter,
      wordsHelp: kind?.remarks?.help,
      subjectHref:
        kind && subjects && (await isRequestForAnyOfRecords(deps.db, decision.id, subjects))
          ? kind.href(decision.subjectId)
          : null,
      files: decision.readable ? await listRequestScans(ctx, deps, decision.id) : [],
      panels: kind && decision.state === 'open' ? await panelsBeside(ctx, deps, kind, decision, doubt) : [],
      since: await listPostDecisionNotes(ctx, deps, decision),
      history: await loadTimeline(deps, caller, 'Decision', decision.id, lang),
      formState,
    },
    today,
    t,
  )
  if (mine && !(await filterReadDecisionIds(deps.db, mine.accountId, [decision.id])).has(decision.id))
    await recordReadAccess(deps, caller, (tx) => markRequestRead(tx, decision)).catch(async (error) => {
      // On a full disk the request stays unread. Only a secret one must not be shown without its log.
      if (!isDiskFullError(error) || (await isSecretRequest(deps, decision))) throw error
    })
  const amend = decision.isOwn && decision.toAmendSince ? `${decisionPath(decision.id)}/amendment` : null
  const items = toWarningLines(results, t).map((text) => ({text, href: null}))
  const warnings = items.length > 0 ? {tone: 'attention', title: t('decision.warnings.title'), text: null, items} : null
  const signer = mine ? `&signer=${mine.accountId}` : ''
  const toSign = step && kind?.toSign && page.print ? `${page.print}?part=document${signer}` : null
  const refused = obstacle ? callout('attention', null, t(obstacle)) : page.refused
  const annex = step && kind?.separateAnnex?.(caller.ability, decision.subjectId)
  const separateAnnex = annex ? {...annex, label: t(annex.label)} : null
  const needsSummary = lang === 'en' && decision.readable && decision.state === 'open'
  const summary = needsSummary && kind?.summarise ? await kind.summarise(deps.db, decision.subjectId, t) : []
  return {...page, refused, amend, differences, warnings, toSign, separateAnnex, summary}
}

export async function listPostDecisionNotes(
  ctx: Ctx,
  deps: Deps,
  {matter, subjectId, state, readable}: VisibleDecision,
): Promise<DocumentNote[]> {
  if (!readable || !isSuccessfulDecisionState(state)) return []
  return (await loadApprovalKinds(deps.modules)).get(matter)?.since?.(deps.db, subjectId, translatorFor(ctx)) ?? []
}
