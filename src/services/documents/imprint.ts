// What is printed in the margin of an issued document. It is no part of the archived sheet.
import {type Deps, translator} from '#core'
import {qrPicture} from '#lib'
import {sealLineAfter} from '#services/seals'
import {readSetting} from '#services/settings'
import {checkPath, codeAndHash} from './check-code.ts'
import {type DocumentElement, isMarked} from './elements.ts'
import type {IssuedDocumentTable} from './tables.ts'

export type Imprint = {lines: string[]; check: {qr: string; href: string} | null}

const thai = translator('th')

/** The seal of the trail that covers the making of a paper or an event. */
export async function sealImprint(deps: Deps, id: string): Promise<Imprint | null> {
  const seal = await sealLineAfter(deps, id)
  return seal ? {lines: [thai('print.seal', {seal})], check: null} : null
}

type Printing = {site: string | undefined; withSeal: boolean}

export async function imprintOf(
  deps: Deps,
  row: IssuedDocumentTable,
  main: DocumentElement,
  {site, withSeal}: Printing,
): Promise<Imprint | null> {
  // one that was rebuilt later is not known to be what went out
  if (row.afterwards === 1) return null
  const seal = withSeal ? await sealImprint(deps, row.id) : null
  // a secret document must not invite a camera, nor be confirmed to whoever it has leaked to
  if (!site || isMarked(main) || (await readSetting(deps.db, 'office.paperCode', deps.clock.today())) === 'off')
    return seal
  const {code, hash} = codeAndHash(deps.keys, row)
  const href = checkPath(code)
  return {
    lines: [thai('print.check.line', {day: row.issuedOn, hash}), ...(seal?.lines ?? [])],
    check: {qr: qrPicture(site + href), href},
  }
}
