import type {Reader, Tx} from '#core'
import {conflict, idsOf, invalidField} from '#lib'
import {filesOfRecords, removeFile} from '#services/files'
import {assertNotEvidence} from '../../../fieldwork/paper/evidence.store.ts'
import type {WrongFiles} from '../../../wrong-files-form.ts'
import {answerFiles, isConfirmed} from '../answer/answer.ts'
import {findings} from '../finding.store.ts'
import {findingToFollow} from './follow-up.actions.ts'
import {followUpsOf, hasEvidence, responsesOf, standingSteps} from './follow-up.store.ts'
import {agencyFiles, auditorFiles} from './follow-up.ts'

/** An answer that its head has not confirmed is still the agency's own. */
export const filesFromAgency = async (db: Reader, id: string) => [
  ...(await filesOfRecords(db, answerFiles, idsOf((await responsesOf(db, id)).filter(isConfirmed)))),
  ...(await filesOfRecords(db, agencyFiles, idsOf(await followUpsOf(db, id)))),
]

async function isVerdictSupported(db: Reader, id: string): Promise<boolean> {
  const verdict = (await standingSteps(db, id)).filter(({kind}) => kind === 'verified').slice(-1)
  return (await filesOfRecords(db, auditorFiles, idsOf(verdict))).length > 0 || hasEvidence(db, id)
}

/** @throws Refusal invalid at `wrongScans`; conflict: a verification would be left without evidence */
export async function removeAgencyFiles(tx: Tx, id: string, {wrongScans, reason}: WrongFiles, version: number) {
  const finding = await findingToFollow(tx, id, 'follow-up', version)
  const own = idsOf(await filesFromAgency(tx.db, id))
  if (!wrongScans.every((fileId) => own.includes(fileId))) throw invalidField('wrongScans', 'form.choiceUnknown')
  await assertNotEvidence(tx.db, wrongScans)
  for (const fileId of wrongScans) await removeFile(tx, fileId, reason)
  if (finding.verifiedOn && !(await isVerdictSupported(tx.db, id)))
    throw conflict('auditCorrection.problem.lastEvidence')
  // the files' own events belong to answers and steps, which show no history
  findings.tell(tx, finding, 'agency-files-removed', {reason})
}
