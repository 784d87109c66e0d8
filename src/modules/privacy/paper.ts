// The papers on personal data share one template. Official papers are in Thai for every reader.
import type {Deps, Reader} from '#core'
import {holderName, officeNames} from '#services/approvals'
import {type Block, blocksModel} from '#services/live-pages'
import {type Day, formatDay} from '#thai'

export const documentView = 'privacy/paper'

/** With `to` a letter, which the Chief of the Provincial Office signs. */
type Sheet = {title: string; on: Day; back: string; blocks: Block[]; to?: string; letter?: string | null}

export async function documentOf(deps: Deps, db: Reader, unitId: string, {on, blocks, to, letter, ...sheet}: Sheet) {
  const {unit: province} = await officeNames(deps, db, unitId)
  const head = {province, date: formatDay(on, 'th', 'long'), to: to ?? null, letter: letter ?? null}
  const signerName = to ? await holderName(deps, db, 'head-of-office', unitId, on) : null
  return {model: {...sheet, ...head, signerName, crumbs: [], blocks: blocksModel(blocks)}, named: []}
}
