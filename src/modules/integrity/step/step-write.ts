// Writes a docket step, whether a user enters it through a form or Mukda records it automatically.

import {type Deps, recordKinds, type Tx} from '#core'
import {invalid} from '#lib'
import {loadLetterhead} from '#services/approvals'
import {archiveIssuedDocument} from '#services/documents'
import {attachUploads} from '#services/files'
import {loadOfficeNames} from '#services/signatures'
import type {Upload} from '#web'
import type {DocketStepName} from '../docket/details.ts'
import {docketSteps} from '../docket/docket.store.ts'
import {docketStepSubject} from '../docket/docket.ts'
import type {Dossier, StepSummary} from '../docket/dossier.ts'
import {refreshDocketAccess} from '../docket/guard.ts'
import {refreshDocketState} from '../docket/lock.ts'
import {raiseAlertsForNewAccessBars} from '../docket/oversight.ts'
import {createSecretComplainantGuard, type OutgoingTexts} from './disclosure.ts'
import {type ArchivedDocument, addProvinceToAddressee, docketStepDocumentTemplate} from './paper.ts'
import type {DocketStepContext, StepDocument, StepDraft} from './step.ts'

export const buildStepContext = (
  tx: Tx,
  deps: Deps,
  dossier: Dossier,
  accusedId: string | null = null,
): DocketStepContext => ({
  ...dossier,
  who: dossier.accused.find(({id}) => id === accusedId) ?? null,
  today: tx.today,
  deps,
  db: tx.db,
  ability: tx.ability,
})

export const getNextStepSequence = ({steps}: Dossier): number => (steps.at(-1)?.place ?? 0) + 1

export type NewStep<K extends DocketStepName = DocketStepName> = Pick<StepDraft<K>, 'kind' | 'details'> &
  Partial<Pick<StepDraft, 'onDay' | 'letter' | 'words'>> & {
    said?: StepSummary
    paper?: StepDocument | undefined
    uploads?: readonly Upload[]
    typed?: object
    outgoingTexts?: OutgoingTexts
    /** True if the step is submitted for signature and does not count until it is signed. */
    isProposed?: boolean
    /** The choice of who signs the document that the step issues. */
    signerId?: string | null | undefined
  }

/** Stores the current names of the office and of the writer's unit in a document. */
async function withOfficeNames(
  {db, actor}: Tx,
  deps: Deps,
  unitId: string,
  paper: StepDocument,
): Promise<ArchivedDocument> {
  const {office} = await loadOfficeNames(deps, db, unitId)
  const posting = actor.officialId && (await recordKinds(deps).get('Official')?.posting?.(db, actor.officialId))
  return {
    ...paper,
    ...(paper.form === 'memo' && paper.to && {to: addProvinceToAddressee(paper.to, office)}),
    office,
    responsibleUnit: posting ? await loadLetterhead(deps, db, posting.unitId) : office,
  }
}

/**
 * Builds the columns of a new or corrected step.
 * @throws Refusal invalid if a text identifies a complainant who asked for secrecy
 */
export async function buildStepColumns<K extends DocketStepName>(tx: Tx, at: DocketStepContext, step: NewStep<K>) {
  const {deps, docket} = at
  // This check comes after all others, so that a guess which it does not refuse is stored as a step.
  const problems = step.outgoingTexts ? (await createSecretComplainantGuard(at, tx.caller))(step.outgoingTexts) : []
  if (problems.length > 0) throw invalid(problems)
  const {onDay = tx.today, letter = null, words: text = null, said = [], paper, typed} = step
  const archived = paper && (await withOfficeNames(tx, deps, docket.unitId, paper))
  return {
    onDay,
    letter,
    words: text,
    details: JSON.stringify(step.details),
    said: JSON.stringify(said),
    paper: archived ? JSON.stringify(archived) : null,
    typed: typed ? JSON.stringify(typed) : null,
  }
}

/**
 * Writes a step to a locked docket and updates the docket's status.
 * @returns The step's ID and the updated docket.
 */
export async function writeStep<K extends DocketStepName>(tx: Tx, at: DocketStepContext, step: NewStep<K>) {
  const {kind, paper, uploads = [], isProposed} = step
  const {deps, docket, who} = at
  const {unitId} = docket
  const row = {
    docketId: docket.id,
    accusedId: who?.id ?? null,
    kind,
    ...(await buildStepColumns(tx, at, step)),
    ...(isProposed ? {state: 'proposed' as const} : {state: 'done' as const, place: getNextStepSequence(at)}),
  }
  const id = await docketSteps.add(tx, row, isProposed ? 'step-proposed' : 'step-recorded', {unitId})
  await attachUploads(tx, uploads, {subject: docketStepSubject, subjectId: id, unitId, sealWith: deps.keys})
  if (paper && !isProposed)
    await archiveIssuedDocument(tx, deps, docketStepDocumentTemplate, id, {on: row.onDay, signerId: step.signerId})
  if (kind === 'added') {
    await refreshDocketAccess(tx, docket.id)
    await raiseAlertsForNewAccessBars(tx, at)
  }
  return {id, dossier: await refreshDocketState(tx, docket.id)}
}
