// The public page behind the QR code of an issued document.
import {timingSafeEqual} from 'node:crypto'
import type {Deps} from '#core'
import {Refusal} from '#lib'
import {type Ctx, show, translatorFor} from '#web'
import {decodeVerificationId, deriveVerificationCode} from './check-code.ts'
import {findLastEditionNumber} from './enclosure.ts'
import {issuedDocumentById} from './issued.store.ts'
import {extractRegistryNumbers} from './layout/registry-number.ts'
import {findSignedOriginal} from './original/original.store.ts'
import {parseDocumentHtml} from './sheet-html.ts'
import {redactPassages} from './withheld.ts'

/**
 * Renders the public verification page for a document's code. An invented code, an altered document and a destroyed
 * document all get the same 'not found' response.
 */
export async function showDocumentVerification(ctx: Ctx, deps: Deps): Promise<void> {
  ctx.set('X-Robots-Tag', 'noindex')
  const code = ctx.params.code ?? ''
  const id = decodeVerificationId(deps.keys, code)
  const row = id && (await issuedDocumentById(deps.db, id))
  const genuine = row && deriveVerificationCode(deps.keys, row)
  if (!genuine || !timingSafeEqual(Buffer.from(genuine.code), Buffer.from(code)))
    throw new Refusal('not-found', {key: 'print.check.unknown'})
  const original = await findSignedOriginal(deps.db, row.id)
  show(ctx, deps, 'verify', {
    title: translatorFor(ctx)('print.check.title'),
    crumbs: [],
    number:
      extractRegistryNumbers(parseDocumentHtml(redactPassages(row.sheet, () => false)))[0] ?? original?.letter ?? null,
    issuedOn: row.issuedOn,
    hash: genuine.hash,
    superseded: (await findLastEditionNumber(deps.db, row.kind, row.subjectId)) > row.edition,
    changedBySigner: Boolean(original?.signerChanges),
  })
}
