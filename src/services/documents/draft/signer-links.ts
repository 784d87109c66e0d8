// The choice of a signer on the print page of a document that has no editor of its own.

import {awaitWriteOrContinueInBackground, type Deps, transact} from '#core'
import {type Ctx, parseQueryParams, translatorFor} from '#web'
import {currentPathWithQuery, type DocumentNote} from '../show-document.ts'
import {chooseDocumentSigner} from './draft.actions.ts'
import type {DocumentAddress} from './draft.store.ts'
import {notePrintedSignature} from './printed-signature.ts'
import {isPrintoutNoted} from './printout.ts'
import type {DocumentSigner} from './signing.ts'

type Candidates = {unitId: string; signers: readonly DocumentSigner[]}

/** Builds a link to the current print page for each of `signers` who has a name. */
export const buildSignerLinks = (ctx: Ctx, signers: readonly DocumentSigner[]): DocumentNote[] =>
  signers
    .filter(({name}) => name)
    .map(({id, name}) => ({
      text: translatorFor(ctx)('print.forSigner', {name: name ?? ''}),
      href: currentPathWithQuery(ctx, {signer: id, edition: null}),
    }))

/**
 * Stores the signer whom the query parameter `signer` names, notes whom the printout names, and returns links for the
 * other signers. Call it before the document is drawn, and only for a user who may choose. Like any printing, this
 * writes no audit event.
 * @param expected the signer whom the document names unless another is chosen
 */
export async function offerSignerLinks(
  ctx: Ctx,
  deps: Deps,
  address: DocumentAddress,
  candidates: Candidates,
  expected: DocumentSigner,
): Promise<DocumentNote[]> {
  if (!isPrintoutNoted(ctx)) return []
  const chosen = candidates.signers.find(({id}) => id === parseQueryParams(ctx).signer) ?? expected
  if (chosen.id !== expected.id)
    await awaitWriteOrContinueInBackground(
      deps,
      transact(deps, ctx.state.caller, async (tx) => {
        await chooseDocumentSigner(tx, address, candidates, chosen.id)
      }).catch((err) => deps.log.warn({err}, 'the choice of a signer could not be stored')),
    )
  await notePrintedSignature(ctx, deps, address, candidates.unitId, chosen)
  return buildSignerLinks(
    ctx,
    candidates.signers.filter(({id}) => id !== chosen.id),
  )
}
