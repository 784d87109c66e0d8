// Describes the signature of an approval step to the forms that correct and withdraw a signature. A correction changes
// the signer and the scans. The outcome and its date have had effects, so they are withdrawn and recorded again, unless
// the type of request can follow a corrected date.
import {type Caller, type Deps, type Reader, type Tx, translator} from '#core'
import {conflict, forbidden, invalidField, orNotFound, type Problem} from '#lib'
import {readSignatureLines, replaceArchivedSignature} from '#services/documents'
import {listFileViewsForUser} from '#services/files'
import {
  buildSignerWidget,
  type DatedSignature,
  hasInterestInDocument,
  listWithdrawnScanIds,
  parseScanIds,
  pickBlock,
  readStatedCapacity,
  removeScans,
  type SignatureEditor,
  type SignatureHandler,
  type SignatureTable,
  saveCorrection,
  signedPaperFieldOptions,
  updateSignature,
} from '#services/signatures'
import {field} from '#web'
import {buildFieldError} from '#web/fields'
import {assertOtherSide} from './apply-signature.ts'
import {
  decisionById,
  findVisibleDecision,
  listDecisionSteps,
  listRecordDecisions,
  lockVisibleDecision,
  updateDecision,
  updateDecisionStep,
} from './decision.store.ts'
import {
  canRecordPaperSignature,
  decisionPath,
  isSuccessfulDecisionState,
  listDiscreetMatters,
  loadApprovalKind,
  loadApprovalKinds,
} from './decision.ts'
import {storeRequestScan} from './on-paper.actions.ts'
import {checkStepSigner, loadRequestConflictsOfInterest, loadStepSigningPolicy} from './paper-signature.ts'
import {maskRequestReason} from './remarks.ts'
import {excludeBarredDelegates, listStepSigners} from './request-signer.ts'
import {
  findReopeningProblem,
  listWithdrawableSignatures,
  withdrawStepSignature,
} from './signature-withdrawal.actions.ts'
import {getSignedRequestId} from './signer-changes.ts'
import type {DecisionStepTable, DecisionTable} from './tables.ts'

/** Once a later request replaces the document, a further edition of the earlier text would be taken for the current one. */
async function canCorrectSigner(db: Reader, decision: DecisionTable, step: DecisionStepTable): Promise<boolean> {
  const {id, matter, subject, subjectId, state} = decision
  if (!step.onPaper || state === 'recalled' || state === 'withdrawn') return false
  return !(await listRecordDecisions(db, subject, subjectId)).some(
    (each) =>
      each.matter === matter && each.id > id && (each.state === 'open' || isSuccessfulDecisionState(each.state)),
  )
}

/** Makes the request, its record and its archived document follow the corrected signer of a step. */
async function followSigner(
  tx: Tx,
  deps: Deps,
  decision: DecisionTable,
  step: DecisionStepTable,
  signed: DatedSignature,
  reason: string,
) {
  const {id, matter, subjectId} = decision
  const signers = await listStepSigners(deps, tx.db, step, signed.doneOn)
  const accountId = signers.find((each) => each.id === signed.signerId)?.accountId ?? null
  if (step.outcome === 'sign')
    assertOtherSide(await listDecisionSteps(tx.db, id), step, {accountId, name: signed.signer})
  await updateDecisionStep(tx.db, step.id, {signedBy: accountId})

  // A request that stores a signer's handwritten changes repeats the approval on the slip of an earlier request.
  for (const repeated of await listDecisionSteps(tx.db, getSignedRequestId(decision) ?? '')) {
    if (repeated.outcome !== 'approve' || !repeated.signatureId) continue
    await updateDecisionStep(tx.db, repeated.id, {signedBy: accountId})
    await updateSignature(
      tx.db,
      {id: repeated.signatureId},
      {signer: signed.signer, signerId: signed.signerId, ...pickBlock(signed)},
    )
  }

  if (!isSuccessfulDecisionState(decision.state) || step.kind === 'opinion' || step.outcome === 'return') return
  const from = {name: step.signedByName, lines: readSignatureLines(step.signature ?? '[]')}
  const to = {name: signed.signer, lines: readSignatureLines(signed.lines ?? '[]')}
  const correction = {decisionId: id, on: signed.doneOn, from, to, reason}
  const kind = await loadApprovalKind(deps.modules, matter)
  await kind.correctSigner?.(tx, subjectId, correction, deps)
  // A corrected date archives the document again, with its new signer too.
  if (kind.printed && signed.doneOn === step.signedOn)
    await replaceArchivedSignature(tx, {kind: kind.printed.name, subjectId}, correction)
}

async function loadStepEditor(deps: Deps, {actor, ability}: Caller, stored: SignatureTable): Promise<SignatureEditor> {
  const {db} = deps
  const signature = stored as DatedSignature
  const decision = orNotFound(await findVisibleDecision(db, ability, signature.subjectId))
  const {id} = decision
  const steps = await listDecisionSteps(db, id)
  const step = orNotFound(steps.find((each) => each.id === signature.partId))
  if (!canRecordPaperSignature(ability, decision, step)) throw forbidden()

  const context = {...deps, actor}
  const stake = await loadRequestConflictsOfInterest(context, decision)
  const power = (await canCorrectSigner(db, decision, step))
    ? await loadStepSigningPolicy(context, decision, step, stake)
    : undefined
  const signers = (await power?.holders(signature.doneOn)) ?? []
  const listed = signers.find(
    (each) => each.id === signature.signerId && JSON.stringify(each.lines) === signature.lines,
  )
  const isWithdrawable = listWithdrawableSignatures(ability, decision, steps).includes(step)
  const isOwnApproval = isWithdrawable && decision.isOwn && decision.state === 'approved' && step.outcome === 'approve'
  const dating = isOwnApproval ? (await loadApprovalKinds(deps.modules)).get(decision.matter)?.signatureDate : undefined
  const values = {
    signer: listed?.choice ?? signature.signer,
    ...readStatedCapacity(listed ? [] : readSignatureLines(signature.lines ?? '[]')),
    ...(dating && {doneOn: signature.doneOn}),
  }
  const files = decision.readable
    ? await listFileViewsForUser(deps, ability, {subject: 'Decision', id}, translator('th'))
    : []
  const withdrawnScanIds = await listWithdrawnScanIds(db, id)

  async function lock(tx: Tx) {
    const locked = await lockVisibleDecision(tx, id)
    if (locked.version !== decision.version) throw conflict('decision.problem.movedOn')
    return locked
  }

  return {
    signature,
    target: signature,
    version: decision.version,
    href: decisionPath(id),
    async describe(t) {
      const post = t(`decision.office.${step.office}`)
      return {
        name: decision.title,
        about: t('decision.signedBy', {post, name: signature.signer ?? '', day: signature.doneOn}),
      }
    },
    values: power ? values : {},
    fields: dating ? {doneOn: field.date(signedPaperFieldOptions.date)} : {},
    follows: async (reader, t) => (await dating?.follows(reader, decision.subjectId, t)) ?? [],
    power,
    buildSignerWidget: async () => buildSignerWidget(await excludeBarredDelegates(deps, db, step, signers), true),
    listScans: () => files.filter((file) => file.href && !withdrawnScanIds.includes(file.id)),
    async check({scans = [], wrongScans = [], ...input}) {
      const problems: Problem[] = []
      const doneOn = input.doneOn ?? signature.doneOn
      const day = step.sinceOn ?? decision.proposedOn
      if (doneOn !== signature.doneOn && doneOn < day)
        problems.push(buildFieldError('doneOn', 'decision.problem.beforeProposal', {day}))
      if (wrongScans.length > 0 && hasInterestInDocument(actor, {concerned: stake.concerned ?? []}))
        problems.push(buildFieldError('wrongScans', 'decision.problem.ownScan'))
      const remaining = parseScanIds(signature).filter((each) => !wrongScans.includes(each))
      let needsScan = wrongScans.length > 0 && remaining.length === 0
      if (power && input.signer !== undefined && input.signer !== values.signer) {
        const checked = await checkStepSigner(
          context,
          ability,
          {decision, step, power},
          {...input, signer: input.signer},
          doneOn,
        )
        problems.push(...checked.problems)
        needsScan ||=
          stake.isOwnMatter === true || (remaining.length === 0 && (checked.needsScan || stake.alert !== undefined))
      }
      return [
        ...problems,
        ...(needsScan && scans.length === 0 ? [buildFieldError('scans', 'decision.problem.scan')] : []),
      ]
    },
    async save(tx, changes, input) {
      const on = changes.doneOn
      await updateDecision(tx.db, await lock(tx), on ? {closedOn: on} : {})
      const reason = input.reason && (await maskRequestReason(tx, deps, decision, input.reason))
      await removeScans(tx, 'Decision', id, {...input, reason})
      const added = await Array.fromAsync(input.scans, (scan) => storeRequestScan(tx, deps, decision, scan))
      const isNewSigner =
        changes.lines !== undefined && (changes.lines !== signature.lines || changes.signerId !== signature.signerId)
      if (!isNewSigner && !on && added.length + input.wrongScans.length === 0)
        throw invalidField('signer', 'paperRecord.problem.sameSigner')
      await saveCorrection(tx, signature, changes, {...input, added, reason})
      const corrected = {...signature, ...changes, doneOn: on ?? signature.doneOn}
      if (isNewSigner) await followSigner(tx, deps, decision, step, corrected, reason ?? '')
      if (on) await dating?.correct(tx, decision.subjectId, {on, reason: reason ?? ''}, deps)
    },
    ...((isWithdrawable || signature.withdrawnOn) && {
      withdrawal: {
        lead: 'decision.withdrawal.lead',
        next: `${decisionPath(id)}/paper`,
        findProblem: () => findReopeningProblem(deps, db, decision),
        run: async (tx, reason) => withdrawStepSignature(tx, deps, await lock(tx), step, reason),
      },
    }),
  }
}

export const requestSignatureHandler: SignatureHandler = {
  label: 'decision.earlier.act',
  subject: 'Decision',
  labelOf: async ({db, modules}, id) =>
    (await loadApprovalKinds(modules)).get((await decisionById(db, id))?.matter ?? '')?.label,
  // Omit the title if the request belongs to a confidential module, because the governor's front office also sees these
  // titles.
  async titleOf({db, modules}, {subjectId}) {
    const {title, matter = ''} = (await decisionById(db, subjectId)) ?? {}
    return listDiscreetMatters(modules).includes(matter) ? undefined : title
  },
  loadEditor: loadStepEditor,
}
