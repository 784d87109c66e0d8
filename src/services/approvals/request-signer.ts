// Lists who may sign a step of an approval request, and decides whom its printout names until it is signed.

import {anonymousActor, type Deps, type Reader, type Tx} from '#core'
import {
  compareWithPrintedSignature,
  type DocumentSigner,
  findLastSignerChoice,
  findPrintedBlockSignerId,
  findStatedSignerId,
  notePrintedDraft,
  notePrintedSignature,
} from '#services/documents'
import {
  buildSignatureBlockLines,
  hasInterestInDocument,
  listSigners,
  type SignableMatter,
  type SignatureBlockUnitNames,
  type Signer,
  type SignerDeps,
} from '#services/signatures'
import {type Day, isSameName} from '#thai'
import type {Ctx} from '#web'
import {decisionById, findLastSignedStep} from './decision.store.ts'
import {loadApprovalKind, loadApprovalKinds} from './decision.ts'
import type {DecisionStepRow, DecisionStepTable} from './tables.ts'

type Candidate = Pick<DocumentSigner, 'id' | 'name' | 'capacity'>
type StepKind = Pick<DecisionStepTable, 'office' | 'matter' | 'unitId'>

type SignableStep = Omit<SignableMatter, 'concernedUnits'>

/** Lists who may sign a step. For a deciding step, a delegate for all the units that the request affects may too. */
export async function listStepSigners(deps: SignerDeps, db: Reader, step: SignableStep, when: Day | {since: Day}) {
  const kind = step.kind === 'opinion' ? undefined : (await loadApprovalKinds(deps.modules)).get(step.matter)
  const request = kind?.concernedUnits && step.decisionId ? await decisionById(db, step.decisionId) : undefined
  const concernedUnits = request && (await kind?.concernedUnits?.(db, request.subjectId))
  return listSigners(deps, db, {...step, offices: [step.office], concernedUnits}, when)
}

const isActing = ({capacity}: Candidate): boolean => capacity === 'acting-for' || capacity === 'acting-in'

/** The address under which the documents service remembers whom a step's printout named. */
const toPrintoutAddress = ({decisionId, place}: DecisionStepRow) => ({
  kind: `approval-step-${place}`,
  subjectId: decisionId,
})

/** The address of the printout of the record `subjectId` before it was submitted. */
const toDraftAddress = (step: StepKind, subjectId: string) => ({kind: toDraftChoiceKind(step), subjectId})

/** Finds the ID of the signer whom the request's latest printout named under a step. */
const findStepPrintoutSignerId = (db: Reader, step: DecisionStepTable): Promise<string | null> =>
  findStatedSignerId(db, toPrintoutAddress(step), true)

/** Finds the ID of the signer whom the latest printout of a request named under a step, or else that of its draft. */
export const findPrintedSignerId = async (db: Reader, step: DecisionStepTable, subjectId: string) =>
  (await findStepPrintoutSignerId(db, step)) ??
  (await findPrintedBlockSignerId(db, toPrintoutAddress(step))) ??
  (await findPrintedBlockSignerId(db, toDraftAddress(step, subjectId)))

/** Asks the person to confirm if the `lines` of a signature from paper are not those that were printed for its step. */
export const compareWithPrintedStep = (tx: Tx, step: DecisionStepRow, subjectId: string, lines: readonly string[]) =>
  compareWithPrintedSignature(tx, [toPrintoutAddress(step), toDraftAddress(step, subjectId)], lines)

/** Remembers that a printout names the first of `signers`. Only a choice among several binds the next printout. */
export async function notePrintedSigner(
  ctx: Ctx,
  deps: Deps,
  step: DecisionStepTable,
  [signer, ...others]: readonly Signer[],
): Promise<void> {
  if (!signer) return
  const {id, name, capacity, lines} = signer
  await notePrintedSignature(ctx, deps, toPrintoutAddress(step), step.unitId, {id, name, lines})
  if (others.length === 0) return
  await notePrintedDraft(ctx, deps, toPrintoutAddress(step), {
    signing: {unitId: step.unitId, signers: [{id, name, capacity, office: step.office, lines: []}]},
  })
}

/**
 * Lists who may sign a step today. The first is the expected signer: the person with the ID `chosenId`, or else the
 * person who was last printed, or else the previous signer of this type of document, or else the usual signer.
 * Somebody whom the request concerns is expected only if chosen or printed.
 */
export async function listExpectedSigners(
  deps: SignerDeps,
  db: Reader,
  step: DecisionStepTable,
  chosenId?: string,
): Promise<Signer[]> {
  const signers = await excludeBarredDelegates(
    deps,
    db,
    step,
    await listStepSigners(deps, db, step, deps.clock.today()),
  )
  if (signers.length < 2) return signers
  const withId = (wanted?: string | null) => signers.find(({id}) => id === wanted)
  const first =
    withId(chosenId) ??
    withId(await findStepPrintoutSignerId(db, step)) ??
    (await findUsualSigner(deps, db, step, signers))
  return first ? [first, ...signers.filter((each) => each !== first)] : signers
}

/** Leaves out the delegates if the step decides a request that a delegate cannot approve. */
export async function excludeBarredDelegates<Offered extends Partial<Pick<Signer, 'capacity'>>>(
  deps: SignerDeps,
  db: Reader,
  step: DecisionStepTable,
  signers: Offered[],
) {
  const barsDelegates = (await loadApprovalKinds(deps.modules)).get(step.matter)?.barsDelegates
  const request = barsDelegates && step.kind === 'decision' && (await decisionById(db, step.decisionId))
  const isBarred = request && (await barsDelegates(db, request.subjectId))
  return isBarred ? signers.filter(({capacity}) => capacity !== 'delegated') : signers
}

async function findUsualSigner(deps: SignerDeps, db: Reader, step: DecisionStepTable, signers: readonly Signer[]) {
  const {stake} = await loadApprovalKind(deps.modules, step.matter)
  const request = await decisionById(db, step.decisionId)
  const {concerned = [], listed = []} =
    step.kind === 'decision' && stake && request
      ? await stake({...deps, db, actor: anonymousActor}, request.subjectId)
      : {}
  const impartial = signers.filter((each) => !hasInterestInDocument(each, {concerned, listed}))
  return (await findPreviousSigner(db, step, impartial, request?.subjectId)) ?? impartial[0]
}

/** The kind under which the documents service remembers the signer who was chosen for a draft, before its request. */
export const toDraftChoiceKind = ({office, matter}: StepKind): string => `${matter}.${office}`

/**
 * Finds whoever was last chosen for a draft of this type, or else signed a later request. A holder for whom somebody
 * acts is away, and is found only if chosen for the draft of the record `subjectId` itself.
 */
export async function findPreviousSigner<Offered extends Candidate>(
  db: Reader,
  step: StepKind,
  signers: readonly Offered[],
  subjectId?: string,
): Promise<Offered | undefined> {
  if (signers.length < 2) return undefined
  const last = await findLastSignedStep(db, step)
  const choice = await findLastSignerChoice(db, toDraftChoiceKind(step), step.unitId)
  const chosen =
    (choice?.chosenId ?? '') > (last?.id ?? '') ? signers.find(({id}) => id === choice?.signerId) : undefined
  if (chosen && choice?.subjectId === subjectId) return chosen
  // A signature from paper may have been stored with a name only.
  const isLastSigner = ({id, name}: Offered) =>
    last?.signedBy ? id === last.signedBy : Boolean(name && last && isSameName(name, last.signedByName ?? ''))
  const signer = chosen ?? signers.find(isLastSigner)
  return signer?.capacity === 'holder' && signers.some(isActing) ? undefined : signer
}

/** Builds the lines under a signature that is still to come. Without a `signer`, the name is left blank. */
export const buildExpectedSignature = (
  {office}: DecisionStepTable,
  signer: Signer | undefined,
  names: SignatureBlockUnitNames,
): string[] => buildSignatureBlockLines(signer?.name ?? null, office, signer?.mandate ?? null, names)
