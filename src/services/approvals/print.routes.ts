// Prints an approval request: the memorandum with its approval slip and, while the request is open, the document to be
// signed.

import {type Deps, translator} from '#core'
import {notFound} from '#lib'
import {
  type DocumentNote,
  type DocumentViewAndModel,
  inferDocumentAppearanceOnDate,
  showCombinedDocuments,
  showDocumentWithStationery,
} from '#services/documents'
import {type Ctx, parseQueryParams, translatorFor, wantsJson} from '#web'
import type {VisibleDecision} from './decision.page.ts'
import {decisionPath, listLatestApprovalSteps, loadApprovalKinds, parseNamesAtSubmission} from './decision.ts'
import {readMemorandumNumber} from './memorandum-number.ts'
import {loadLetterhead, loadOfficeNames} from './office-names.ts'
import {type EligibleSigner, listEligibleSigners} from './paper-signers.ts'
import {requestPrintPage} from './print.page.ts'
import {loadRedactedApprovalSteps} from './remarks.ts'
import {listPostDecisionNotes, loadMemorandumRequest} from './request-forms.ts'
import {buildRoutingSlipWarnings} from './request-warnings.ts'
import {redactRequestForUser} from './secret-request.ts'
import {blankNameLine, buildSignatureBlockLines, formatOfficePosition} from './signature.ts'
import {isChangedBySigner} from './signed-original.ts'
import {findSigningSnapshot} from './signed-snapshot.ts'
import {pickLikelySigner} from './signers.ts'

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
  const signers = new Map<string, EligibleSigner | undefined>()
  for (const step of state === 'open' ? listLatestApprovalSteps(steps) : []) {
    const able = step.state === 'done' ? [] : await listEligibleSigners(deps, deps.db, step, deps.clock.today())
    signers.set(step.id, able.find((each) => each.id === parseQueryParams(ctx).signer) ?? pickLikelySigner(able))
  }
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
  const model = requestPrintPage({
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
  if (state !== 'open' || !last || !kind?.toSign) return {sheets, outdated, others: []}
  const able = await listEligibleSigners(deps, deps.db, last, deps.clock.today())
  const signer = signers.get(last.id)
  const signature = signer
    ? buildSignatureBlockLines(signer.name, last.office, signer.mandate, now)
    : [blankNameLine, formatOfficePosition(last.office, now)]
  const clean = await kind.toSign(deps.db, subjectId, signature, ctx.state.caller, deps)
  if (!clean) return {sheets, outdated, others: []}
  memo.model.attached = []
  sheets.push(...[clean].flat())
  const linkFor = ({id: signerId, name}: EligibleSigner): DocumentNote => ({
    text: translatorFor(ctx)('decision.forSigner', {name}),
    href: `${decisionPath(id)}/print?signer=${signerId}`,
  })
  return {sheets, outdated, others: able.filter((each) => each.id !== signer?.id).map(linkFor)}
}
