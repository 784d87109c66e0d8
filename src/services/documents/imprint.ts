// What is printed in the margin of an issued document. It is no part of the archived sheet.
import {type Deps, translator} from '#core'
import {qrPicture} from '#lib'
import {readSetting} from '#services/settings'
import {checkPath, codeAndHash} from './check-code.ts'
import {type DocumentElement, isMarked} from './elements.ts'
import type {IssuedDocumentTable} from './tables.ts'

export type Imprint = {lines: string[]; check: {qr: string; href: string} | null}

const thai = translator('th')

type Printing = {site: string | undefined}

export async function imprintOf(
  deps: Deps,
  row: IssuedDocumentTable,
  main: DocumentElement,
  {site}: Printing,
): Promise<Imprint | null> {
  // one that was rebuilt later is not known to be what went out
  if (row.afterwards === 1) return null
  // a secret document must not invite a camera, nor be confirmed to whoever it has leaked to
  if (!site || isMarked(main) || (await readSetting(deps.db, 'office.paperCode', deps.clock.today())) === 'off')
    return null
  const {code, hash} = codeAndHash(deps.keys, row)
  const href = checkPath(code)
  return {lines: [thai('print.check.line', {day: row.issuedOn, hash})], check: {qr: qrPicture(site + href), href}}
}
