import type {Deps, Tx} from '#core'
import {conflict, invalid, notFound, readJson} from '#lib'
import {invalidateAllAbilities} from '#services/accounts'
import {submitForApproval, withdrawReturnedRequest} from '#services/approvals'
import {
  archiveSignedDocument,
  copyLetterFieldChanges,
  copyWording,
  loadBodyWithCustomWording,
  type SignedOriginalScanInput,
} from '#services/documents'
import {logBackdatedActionForAuditors} from '#services/late-entries'
import {releaseExternalDocumentNumber} from '#services/registers'
import {buildSignerCheckContext, recordSignature} from '#services/signatures'
import type {RequestState, Upload} from '#web'
import {docketSteps, listDocketStepRows} from '../docket/docket.store.ts'
import {buildDocketRecordReference, disciplineDocumentType, docketStepSubject} from '../docket/docket.ts'
import type {DocketStep, Dossier} from '../docket/dossier.ts'
import {listDocketOfficeHolders} from '../docket/guard.store.ts'
import {isBarredFromDocket, refreshDocketAccess} from '../docket/guard.ts'
import {lockDocketForAction} from '../docket/lock.ts'
import {listStepsIncludingEarlierProceedings} from '../docket/state.ts'
import type {DocketStepTable} from '../docket/tables.ts'
import {findDocketStepKind} from '../kinds.ts'
import {findGovernorSubstitute} from '../power/commander.ts'
import {getLatestStepDate, parseStepDate} from './backdating.ts'
import {
  changesPersonnelFile,
  isDocketOrderStep,
  registerOrderNumber,
  validateDocketOrderNumber,
} from './order-number.ts'
import {docketStepDocumentTemplate} from './paper.ts'
import {loadStepSigningPolicy} from './signer.ts'
import type {DocketSnapshot, DocketStepContext, StepDraft, StepKind} from './step.ts'
import {parseStepForm} from './step-form.ts'
import {buildOrderCoveringMemo, parseStoredStepDocument} from './step-wording.ts'
import {buildStepContext, writeStep} from './step-write.ts'

/**
 * Returns whether a step is required `next`, merely `possible`, or unavailable (false). A step that already awaits a
 * signature cannot be proposed again.
 */
export const getStepAvailability = (kind: StepKind, now: DocketSnapshot) =>
  now.docket.state === 'withdrawn' ||
  now.proposed.some((step) => step.kind === kind.kind && step.accusedId === (now.who?.id ?? null))
    ? false
    : kind.when(now)

/**
 * Finds a date on which this docket step may be taken, or undefined if there is none. Today is tried first. If the user
 * can enter the step's date (`isDated`), earlier dates are tried too.
 */
export const findStepAvailableDate = (kind: StepKind, now: DocketSnapshot, isDated: boolean) =>
  [
    now.today,
    ...(isDated ? [getLatestStepDate(findDocketStepKind, now), ...(kind.lapsedAfter?.(now) ?? [])] : []),
  ].find((today) => getStepAvailability(kind, {...now, today}))

/**
 * Counts the steps of this kind already taken. A form submits the count from when it was opened, to detect a duplicate
 * of a repeatable step.
 */
export const countStepsTaken = (kind: StepKind, now: DocketSnapshot): number =>
  listStepsIncludingEarlierProceedings(now, kind.kind).length

/**
 * Returns the accused whom a step concerns, or null for a step about the whole docket. `accusedId` may be null if there
 * is only one accused.
 * @throws Refusal not-found.
 */
export function resolveStepAccused({about}: StepKind, {accused}: Dossier, accusedId: string | null) {
  if (about === 'docket') return null
  const who = accusedId === null && accused.length === 1 ? accused[0] : accused.find(({id}) => id === accusedId)
  if (!who) throw notFound()
  return who
}

type TakeStepInput = {
  docketId: string
  kind: string
  accusedId?: string | null
  body: RequestState['body']
  uploads?: readonly Upload[]
  fromPaper?: boolean
}

/**
 * Records a step from its form, or submits it for signature.
 * @returns The step's ID.
 * @throws Refusal not-found, forbidden or invalid; conflict if the step is not available now.
 */
export async function recordOrSubmitDocketStep(tx: Tx, deps: Deps, taken: TakeStepInput): Promise<string> {
  const {docketId, accusedId = null, body, uploads = []} = taken
  const kind = findDocketStepKind(taken.kind)
  if (!kind?.by) throw notFound()
  const opened = await lockDocketForAction(tx, docketId, kind.by)
  // Refresh the exclusions, so that someone who has recently taken office cannot sign a document in a case that
  // involves them.
  const dossier = kind.signed ? await refreshDocketAccess(tx, docketId) : opened
  const now = buildStepContext(tx, deps, dossier, resolveStepAccused(kind, dossier, accusedId)?.id)
  const fromPaper = Boolean(kind.signed && taken.fromPaper)
  const isDated = fromPaper || !kind.signed
  const day = isDated ? parseStepDate(now, body.onDay) : undefined
  const today =
    day && getStepAvailability(kind, {...now, today: day}) ? day : findStepAvailableDate(kind, now, isDated && !day)
  if (!today || (!fromPaper && kind.isOnlyFromPaper?.(now))) throw conflict('docket.problem.notNow')
  if (fromPaper && kind.signed === true && (await findGovernorSubstitute(now)))
    throw conflict('docket.problem.governorConcerned')
  const at = {...now, today, fromPaper}
  const isOvertaken = body.taken && !kind.aside && Number(body.taken) < countStepsTaken(kind, at)
  if (isOvertaken) throw conflict('docket.problem.takenMeanwhile')
  const {step, mark} = await parseStepForm(kind, at, body, uploads)
  const about = buildStepContext(tx, deps, dossier, kind.whose?.(step) ?? at.who?.id)
  const {id, dossier: after} = await writeStep(tx, about, step)
  if (isDocketOrderStep(kind, step) && step.letter) await registerOrderNumber(tx, at, id, step.letter)
  const record = {subjectId: id, unitId: dossier.docket.unitId}
  if (fromPaper) {
    const power = await loadStepSigningPolicy(buildSignerCheckContext(tx, deps), kind, at, id)
    const {signatureId} = await recordSignature(tx, deps, 'docket-step', record, mark, {power})
    await docketSteps.update(tx, await docketSteps.locked(tx, id, null), {signatureId})
  } else if (!kind.takenFrom?.(at)) await logBackdatedActionForAuditors(tx, deps, 'docket-step', record, step.onDay)
  if (step.isProposed && typeof body.replaces === 'string') await inheritWording(tx, at, id, body.replaces)
  if (step.isProposed) await submitStep(tx, deps, kind, id, at)
  else await applyStepEffects(tx, {...at, ...after}, id)
  return id
}

/**
 * When a step is resubmitted after an approver sent it back, copies the edited wording from the returned step to the
 * new one. A letter's edited head and foot are copied too, unless the form now names another addressee.
 */
async function inheritWording(tx: Tx, {docket}: DocketStepContext, id: string, earlierId: string): Promise<void> {
  const row = await docketSteps.locked(tx, id, null)
  const earlier = (await listDocketStepRows(tx.db, docket.id)).find((each) => each.id === earlierId)
  const paper = parseStoredStepDocument(row)
  if (!paper?.wording || earlier?.state !== 'returned' || earlier.accusedId !== row.accusedId) return
  const ofMemo = paper.form === 'order' ? [buildOrderCoveringMemo(row.kind, docket.unitId, paper).wording] : []
  for (const wording of [paper.wording, ...ofMemo])
    await copyWording(tx, wording, earlierId, id, buildDocketRecordReference(docket))
  if (paper.to === parseStoredStepDocument(earlier)?.to)
    await copyLetterFieldChanges(tx, {kind: docketStepDocumentTemplate.name, subjectId: earlierId}, id)
}

/**
 * Saves the office's wording in the step's stored document, from which the approval request, the signing copy and the
 * archived copy are all made.
 */
async function storeWording(tx: Tx, id: string, unitId: string): Promise<void> {
  const row = await docketSteps.locked(tx, id, null)
  const stored = parseStoredStepDocument(row)
  const body = stored?.wording && (await loadBodyWithCustomWording(tx.db, stored.wording, id))
  if (!body) return
  const paper = JSON.stringify({...stored, ...body, urgency: body.urgency})
  if (paper !== row.paper) await docketSteps.change(tx, row, {paper}, 'step-proposed', {unitId})
}

/**
 * Submits a proposed step of a disciplinary case for approval. Withdraws any returned request for the same type of step
 * and the same accused.
 */
export async function submitStep(tx: Tx, deps: Deps, kind: StepKind, id: string, at: DocketStepContext): Promise<void> {
  const {docket, who} = at
  const route = await chooseApprovalRoute(tx, kind, at)
  for (const earlier of await listDocketStepRows(tx.db, docket.id))
    if (earlier.state === 'returned' && earlier.kind === kind.kind && earlier.accusedId === (who?.id ?? null))
      await withdrawReturnedRequest(tx, docketStepSubject, earlier.id)
  await storeWording(tx, id, docket.unitId)
  const decisionId = await submitForApproval(tx, deps, {
    matter: disciplineDocumentType,
    subjectId: id,
    route,
    note: null,
  })
  await docketSteps.change(tx, await docketSteps.locked(tx, id, null), {decisionId}, 'step-submitted', {
    unitId: docket.unitId,
  })
  await invalidateAllAbilities(tx)
}

/**
 * Chooses the approval route of a step.
 * @throws Refusal conflict if the docket involves the governor and no subordinate can sign this step.
 */
async function chooseApprovalRoute(tx: Tx, {signed}: StepKind, dossier: Dossier): Promise<string> {
  const watchers = await listDocketOfficeHolders(tx.db, tx.today)
  if (!watchers.some((one) => one.holds.includes('governor') && isBarredFromDocket(dossier, one))) return 'governor'
  const free = watchers.filter((one) => !isBarredFromDocket(dossier, one) && one.accountId !== tx.actor.accountId)
  const office = (['deputy-governor', 'head-of-office'] as const).find((each) =>
    free.some(({holds}) => holds.includes(each)),
  )
  if (signed !== 'past-governor' || !office) throw conflict('docket.problem.governorConcerned')
  return office
}

/** Runs the `done` handler of a step that has just taken effect, and stores any details that the handler returns. */
export async function applyStepEffects(tx: Tx, at: DocketStepContext, id: string): Promise<void> {
  const step = at.steps.find((each) => each.id === id) as DocketStep
  const done = findDocketStepKind(step.kind)?.done
  const more = await done?.(tx, {...at, who: at.accused.find((who) => who.id === step.accusedId) ?? null}, step)
  // A backdated step is validated as of its past date, and may appoint a committee member who has since become involved
  // in the case. Recalculate who is barred from the docket as of today.
  if (done && at.today < tx.today) await refreshDocketAccess(tx, at.docket.id)
  if (!more) return
  const details = JSON.stringify({...step.details, ...more})
  await docketSteps.change(tx, await docketSteps.locked(tx, id, null), {details}, 'step-carried-out', {
    unitId: at.docket.unitId,
  })
}

/**
 * Returns true if the number of a step's document can be entered or corrected by hand. A number that the register
 * assigned automatically cannot.
 */
export const canEditStepDocumentNumber = ({state, kind, paper, details}: DocketStepTable): boolean =>
  state === 'done' &&
  paper !== null &&
  Boolean(findDocketStepKind(kind)?.letter) &&
  !changesPersonnelFile({details: readJson<StepDraft['details']>(details)})

type Numbering = SignedOriginalScanInput & {letter: string; reason: string | null}

/**
 * Records the number that a step's document received in the register of confidential documents, often after signature.
 * Changing an existing number requires a reason.
 */
export async function recordStepDocumentNumber(
  tx: Tx,
  deps: Deps,
  {id, docketId, kind}: DocketStepTable,
  {letter, reason, ...signed}: Numbering,
) {
  const dossier = await lockDocketForAction(tx, docketId, findDocketStepKind(kind)?.by ?? 'edit')
  const row = await docketSteps.locked(tx, id, null, {docketId, state: 'done'})
  if (row.paper === null) throw notFound()
  if (row.letter !== null && (reason === null || !canEditStepDocumentNumber(row)))
    throw conflict('docket.problem.numbered')
  if (findDocketStepKind(row.kind)?.isOrder) {
    const at = {...buildStepContext(tx, deps, dossier), today: row.onDay}
    await releaseExternalDocumentNumber(tx, docketStepSubject, id)
    const problems = await validateDocketOrderNumber(at, letter)
    if (problems.length > 0) throw invalid(problems)
    await registerOrderNumber(tx, at, id, letter)
  }
  await docketSteps.change(tx, row, {letter}, 'step-numbered', {unitId: dossier.docket.unitId, ...(reason && {reason})})
  const edition = {subjectId: id, record: buildDocketRecordReference(dossier.docket), on: tx.today, isSamePaper: true}
  await archiveSignedDocument(tx, deps, docketStepDocumentTemplate, edition, signed)
}
