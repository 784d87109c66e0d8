// The actions that a complainant takes on the public page, without an account.

import type {Deps, Reader, Tx} from '#core'
import {conflict, notFound} from '#lib'
import {provinceUnit} from '#modules/compliance'
import type {CleanedUpload} from '#services/files'
import {newReceiptCode, receivedNow} from '#services/portal'
import {addComplainant, sealUnclean} from '../complainant/complainant.actions.ts'
import {docketOfLetter} from '../complainant/complainant.store.ts'
import type {ComplainantTable} from '../complainant/complainant.ts'
import {identityOf, withoutWriter} from '../complainant/complainant.ts'
import {type Letter, letterHashOf, textsOf, writerOf} from '../complaint/letter.ts'
import {namesPost} from '../docket/concern.ts'
import {beginDocket} from '../docket/docket.actions.ts'
import {docketById} from '../docket/docket.store.ts'
import {type Desk, isEnd} from '../docket/docket.ts'
import {guard} from '../docket/guard.ts'
import {lockDocket} from '../docket/lock.ts'
import type {DocketTable} from '../docket/tables.ts'
import {type NewStep, stepContext, writeStep} from '../step/step-write.ts'

/**
 * Creates a docket for a complaint, unless an open docket was created from an identical letter. In both cases the
 * complainant gets their own receipt code.
 */
export async function sendLetter(tx: Tx, {keys, clock}: Deps, letter: Letter): Promise<{code: string}> {
  const unitId = await provinceUnit(tx.db)
  const letterHash = letterHashOf(keys, letter)
  const identity = writerOf(letter)
  if (unitId === null) throw notFound()
  const {named, wantsSecrecy} = letter
  const earlier = await docketOfLetter(tx.db, letterHash)
  const entry = {...textsOf(letter), unitId, channel: 'web', anonymous: Number(identity === null)} as const
  const {docket} = earlier
    ? await lockDocket(tx, earlier)
    : await beginDocket(tx, {...entry, receivedOn: await receivedNow(tx.db, clock)}, {named})
  const namesGovernor = named.includes('governor') || namesPost(docket.against, 'governor')
  const code = newReceiptCode()
  await addComplainant(tx, keys, docket, {identity, wantsSecrecy, namesGovernor, letterHash, code})
  return {code}
}

/** Loads a docket, followed by each docket into which the previous one was merged. */
export async function joinChainOf(db: Reader, docketId: string): Promise<DocketTable[]> {
  const chain: DocketTable[] = []
  for (let id: string | null = docketId; id !== null && !chain.some((docket) => docket.id === id); ) {
    const docket = await docketById(db, id)
    chain.push(docket)
    id = docket.joinedToId
  }
  return chain
}

type Addition = {words?: string; named?: readonly Desk[]; files?: readonly CleanedUpload[]}

/**
 * Adds a complainant's text or files to the docket that now handles the case, and also to the original docket, because
 * a merger can be undone.
 * @throws Refusal conflict if the case has ended.
 */
export async function addToComplaint(tx: Tx, deps: Deps, sender: ComplainantTable, addition: Addition) {
  const {words: text, named = [], files = []} = addition
  const {id} = (await joinChainOf(tx.db, sender.docketId)).at(-1) as DocketTable
  const dossier = await lockDocket(tx, id)
  if (isEnd(dossier.docket.state)) throw conflict('publicReport.problem.ended')
  const uploads = await sealUnclean(tx, deps.keys, sender.id, files)
  const sealed = files.length - uploads.length
  const step: NewStep<'added'> = {
    kind: 'added',
    details: {},
    onDay: await receivedNow(tx.db, deps.clock),
    words: text === undefined ? null : withoutWriter(text, identityOf(deps.keys, sender)),
    said: sealed > 0 ? [{label: 'complainant.added.sealed', value: String(sealed)}] : [],
    uploads,
  }
  for (const docketId of new Set([id, sender.docketId])) {
    await writeStep(tx, stepContext(tx, deps, await lockDocket(tx, docketId)), step)
    await guard(tx, docketId, named)
  }
}
