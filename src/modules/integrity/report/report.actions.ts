// The actions that a complainant takes on the public page, without an account.

import type {Deps, Reader, Tx} from '#core'
import {conflict, notFound} from '#lib'
import {findRootUnitId} from '#modules/compliance'
import type {CleanedUpload} from '#services/files'
import {currentReceiptDate, newReceiptCode} from '#services/portal'
import {addComplainant, quarantineComplainantUploads} from '../complainant/complainant.actions.ts'
import {findDocketIdByComplaintHash} from '../complainant/complainant.store.ts'
import type {ComplainantTable} from '../complainant/complainant.ts'
import {decryptComplainantIdentity, redactComplainant} from '../complainant/complainant.ts'
import {
  buildRedactedDocketTextColumns,
  type ComplaintInput,
  hashComplaint,
  readComplainantIdentity,
} from '../complaint/letter.ts'
import {mentionsPosition} from '../docket/concern.ts'
import {createDocket} from '../docket/docket.actions.ts'
import {docketById} from '../docket/docket.store.ts'
import {type CaseManagerRole, isFinalDocketState} from '../docket/docket.ts'
import {refreshDocketAccess} from '../docket/guard.ts'
import {lockDocket} from '../docket/lock.ts'
import type {DocketTable} from '../docket/tables.ts'
import {buildStepContext, type NewStep, writeStep} from '../step/step-write.ts'

/**
 * Creates a docket for a complaint, unless an identical letter of the same day is still unscreened. In both cases the
 * complainant gets their own receipt code. A later copy gets its own docket, because its sender may be somebody who
 * has read the complaint and wants to follow the case.
 */
export async function submitPublicComplaint(
  tx: Tx,
  {keys, clock}: Deps,
  letter: ComplaintInput,
): Promise<{code: string}> {
  const unitId = await findRootUnitId(tx.db)
  const letterHash = hashComplaint(keys, letter)
  const identity = readComplainantIdentity(letter)
  if (unitId === null) throw notFound()
  const {named, wantsSecrecy} = letter
  const receivedOn = await currentReceiptDate(tx.db, clock)
  const earlier = await findDocketIdByComplaintHash(tx.db, letterHash, {unscreenedOf: receivedOn})
  const entry = {
    ...buildRedactedDocketTextColumns(letter),
    unitId,
    channel: 'web',
    anonymous: Number(identity === null),
  } as const
  const {docket} = earlier ? await lockDocket(tx, earlier) : await createDocket(tx, {...entry, receivedOn}, {named})
  const namesGovernor = named.includes('governor') || mentionsPosition(docket.against, 'governor')
  const code = newReceiptCode()
  await addComplainant(tx, keys, docket, {identity, wantsSecrecy, namesGovernor, letterHash, code})
  return {code}
}

/** Loads a docket, followed by each docket into which the previous one was merged. */
export async function loadDocketMergeChain(db: Reader, docketId: string): Promise<DocketTable[]> {
  const chain: DocketTable[] = []
  for (let id: string | null = docketId; id !== null && !chain.some((docket) => docket.id === id);) {
    const docket = await docketById(db, id)
    chain.push(docket)
    id = docket.joinedToId
  }
  return chain
}

type Addition = {words?: string; named?: readonly CaseManagerRole[]; files?: readonly CleanedUpload[]}

/**
 * Adds a complainant's text or files to the docket that now handles the case, and also to the original docket, because
 * a merger can be undone.
 * @throws Refusal conflict if the case has ended.
 */
export async function appendComplainantTextAndFiles(tx: Tx, deps: Deps, sender: ComplainantTable, addition: Addition) {
  const {words: text, named = [], files = []} = addition
  const {id} = (await loadDocketMergeChain(tx.db, sender.docketId)).at(-1) as DocketTable
  const dossier = await lockDocket(tx, id)
  if (isFinalDocketState(dossier.docket.state)) throw conflict('publicReport.problem.ended')
  const uploads = await quarantineComplainantUploads(tx, deps.keys, sender.id, files)
  const sealed = files.length - uploads.length
  const step: NewStep<'added'> = {
    kind: 'added',
    details: {},
    onDay: await currentReceiptDate(tx.db, deps.clock),
    words:
      text === undefined
        ? null
        : redactComplainant(text, decryptComplainantIdentity(deps.keys, sender), dossier.docket.against),
    said: sealed > 0 ? [{label: 'complainant.added.sealed', value: String(sealed)}] : [],
    uploads,
  }
  for (const docketId of new Set([id, sender.docketId])) {
    await writeStep(tx, buildStepContext(tx, deps, await lockDocket(tx, docketId)), step)
    await refreshDocketAccess(tx, docketId, named)
  }
}
