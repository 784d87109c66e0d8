// The public page behind the QR code of an issued document.
import {timingSafeEqual} from 'node:crypto'
import type {Deps} from '#core'
import {Refusal} from '#lib'
import {type Ctx, show, translatorFor} from '#web'
import {codeAndHash, idInCode} from './check-code.ts'
import {lastEdition} from './enclosure.ts'
import {issuedById} from './issued.store.ts'
import {originalOf} from './original/original.store.ts'
import {numbersIn} from './original/original.ts'
import {readSheet} from './sheet-html.ts'
import {readBy} from './withheld.ts'

/**
 * Renders the public verification page for a document's code. An invented code, an altered document and a destroyed
 * document all get the same 'not found' response.
 */
export async function showCheck(ctx: Ctx, deps: Deps): Promise<void> {
  ctx.set('X-Robots-Tag', 'noindex')
  const code = ctx.params.code ?? ''
  const id = idInCode(deps.keys, code)
  const row = id && (await issuedById(deps.db, id))
  const genuine = row && codeAndHash(deps.keys, row)
  if (!genuine || !timingSafeEqual(Buffer.from(genuine.code), Buffer.from(code)))
    throw new Refusal('not-found', {key: 'print.check.unknown'})
  const original = await originalOf(deps.db, row.id)
  show(ctx, deps, 'verify', {
    title: translatorFor(ctx)('print.check.title'),
    crumbs: [],
    number: numbersIn(readSheet(readBy(row.sheet, () => false)))[0] ?? original?.letter ?? null,
    issuedOn: row.issuedOn,
    hash: genuine.hash,
    superseded: (await lastEdition(deps.db, row.kind, row.subjectId)) > row.edition,
    changedBySigner: Boolean(original?.signerChanges),
  })
}
