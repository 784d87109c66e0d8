// Prints an approval request: the memorandum with its approval slip and, while the request is open, the document to be
// signed.

import {type Deps, translator} from '#core'
import {notFound} from '#lib'
import {
  type DocumentNote,
  type DocumentViewAndModel,
  inferDocumentAppearanceOnDate,
  noteCopyForSigning,
  showCombinedDocuments,
  showDocumentWithStationery,
} from '#services/documents'
import {loadOfficeNames, type Signer} from '#services/signatures'
import {type Ctx, parseQueryParams, translatorFor, wantsJson} from '#web'
import type {VisibleDecision} from './decision.page.ts'
import {
  canRecordPaperSignature,
  decisionPath,
  listLatestApprovalSteps,
  loadApprovalKinds,
  parseNamesAtSubmission,
} from './decision.ts'
import {readMemorandumNumber} from './memorandum-number.ts'
import {loadLetterhead} from './office-names.ts'
import {requestPrintPage} from './print.page.ts'
import {loadRedactedApprovalSteps} from './remarks.ts'
import {listPostDecisionNotes, loadMemorandumRequest} from './request-forms.ts'
import {buildExpectedSignature, listExpectedSigners, notePrintedSigner} from './request-signer.ts'
import {buildRoutingSlipWarnings} from './request-warnings.ts'
import {redactRequestForUser} from './secret-request.ts'
import {isChangedBySigner, listDocumentsToSign} from './signed-original.ts'
import {findSigningSnapshot} from './signed-snapshot.ts'

export async function showRequestPrint(ctx: Ctx, deps: Deps): Promise<void> {
  const decision = await loadMemorandumRequest(ctx, deps)
  if (!decision.readable) throw notFound()
  const {sheets, outdated, others} = await buildApprovalRequestPrintout(ctx, deps, decision)
  const notes = [...outdated, ...(await listPostDecisionNotes(ctx, deps, decision))]
  const [memorandum, toSign, ...rest] = sheets
  if (decision.closedOn) {
    const appearance =
      findSigningSnapshot(decision)?.appearance ?? (await inferDocumentAppearanceOnDate(deps.db, decision.closedOn))
    return showDocumentWithStationery(ctx, deps, memorandum, appearance, notes)
  }
  // Show the document to be signed without its memorandum, but not to JSON clients. They get only the memorandum's view
  // model, because other documents' view models may contain data that is not printed.
  if (toSign && parseQueryParams(ctx).part === 'document' && !wantsJson(ctx))
    return showCombinedDocuments(
      ctx,
      deps,
      [{...toSign, model: {...toSign.model, back: decisionPath(decision.id)}}, ...rest],
      notes,
    )
  await showCombinedDocuments(ctx, deps, sheets, [...notes, ...others])
}

/**
 * Builds the printable pages of an approval request. `outdated` warns the user that the underlying records have
 * changed. `others` holds links that print the same document for a different signer (`?signer=`).
 */
export async function buildApprovalRequestPrintout(ctx: Ctx, deps: Deps, decision: VisibleDecision) {
  const {id, unitId, proposedOn, matter, subjectId, state} = decision
  const frozen = parseNamesAtSubmission(decision)
  const now = await loadOfficeNames(deps, deps.db, unitId)
  const steps = await loadRedactedApprovalSteps(deps, ctx.state.caller.ability, decision, translator('th'))
  const kind = (await loadApprovalKinds(deps.modules)).get(matter)
  const signers = new Map<string, Signer[]>()
  for (const step of state === 'open' ? listLatestApprovalSteps(steps) : []) {
    if (step.state === 'done') continue
    const expected = await listExpectedSigners(deps, deps.db, step, parseQueryParams(ctx).signer)
    signers.set(step.id, expected)
    // An approver opens this page to read the document, which must not change whom the office printed.
    if (canRecordPaperSignature(ctx.state.caller.ability, decision, step))
      await notePrintedSigner(ctx, deps, step, expected)
  }
  const isPrintedByOffice = steps.some((step) => canRecordPaperSignature(ctx.state.caller.ability, decision, step))
  if (state === 'open' && isPrintedByOffice)
    for (const document of await listDocumentsToSign(deps, deps.db, decision))
      await noteCopyForSigning(ctx, deps, document, unitId)
  const {warnings, isOutdated} = await buildRoutingSlipWarnings(
    deps,
    ctx.state.caller,
    decision,
    findSigningSnapshot(decision)?.warnings,
  )
  const outdated: DocumentNote[] = isOutdated
    ? [{text: translatorFor(ctx)('decision.difference.print', {title: decision.title}), href: decisionPath(id)}]
    : []
  const {letter, datedOn} = await readMemorandumNumber(deps, deps.db, decision)
  const model = await requestPrintPage({
    nameSigners: (text, signatures) => kind?.nameSigners?.(deps.db, decision, text, signatures),
    datedOn,
    isChangedBySigner: await isChangedBySigner(deps.db, kind, decision),
    warnings,
    particulars: (await kind?.particulars?.(deps.db, ctx.state.caller.ability, decision)) ?? [],
    letter: letter ?? (await kind?.memorandumNumber?.(deps.db, subjectId)) ?? null,
    decision: await redactRequestForUser(deps, ctx.state.caller.ability, decision),
    steps,
    signers,
    names: frozen?.office && frozen.unit ? {...frozen, office: frozen.office, unit: frozen.unit} : now,
    from: frozen?.letterhead ?? (await loadLetterhead(deps, deps.db, unitId, proposedOn)),
    origin: deps.config.publicUrl ?? ctx.origin,
  })
  const memo = {view: 'approvals/paper/print', model: {...model, secrecy: kind?.secrecy ?? null}}
  const sheets: [DocumentViewAndModel, ...DocumentViewAndModel[]] = [memo]
  const last = listLatestApprovalSteps(steps).at(-1)
  if (state !== 'open' || !last) return {sheets, outdated, others: []}
  const [signer, ...others] = signers.get(last.id) ?? []
  const signature = buildExpectedSignature(last, signer, now)
  const clean = await kind?.toSign?.(deps.db, subjectId, signature, ctx.state.caller, deps)
  if (clean) {
    memo.model.attached = []
    sheets.push(...[clean].flat())
  }
  const linkFor = ({id: signerId, name}: Signer): DocumentNote => ({
    text: translatorFor(ctx)('print.forSigner', {name}),
    href: `${decisionPath(id)}/print?signer=${signerId}`,
  })
  return {sheets, outdated, others: clean || kind?.nameSigners ? others.map(linkFor) : []}
}
