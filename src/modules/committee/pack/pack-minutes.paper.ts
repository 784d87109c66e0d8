// Lays out the minutes awaiting confirmation inside a meeting pack, in the same order as
// `views/committee/minutes/print.hbs`.
import {translator} from '#core'
import type {Block} from '#lib/pdf'
import type {MinutesDocument, MinutesItem} from '../minutes/minutes-document.ts'
import type {AgendaItemTable} from '../tables.ts'

/**
 * An agenda item in one reader's pack. `leftOut` says why it is omitted: `withheld` if the reader may not read it, or
 * `apart` if the reader gets it separately.
 */
export type ItemForReader = {item: AgendaItemTable; number: string; leftOut: 'withheld' | 'apart' | null}

/**
 * The earlier minutes in a pack, with the agenda items of that earlier meeting. An item `isRestricted` if it is secret
 * or someone was recused from it.
 */
export type PackMinutes = {document: MinutesDocument; items: (ItemForReader & {isRestricted: boolean})[]}

/**
 * A run of pages of the minutes. `blocks` is the full text, and `shown` is this reader's version. `restricted` is set
 * if the part holds a single restricted item.
 */
type Part = {key: string; blocks: Block[]; shown: Block[]; restricted?: ItemForReader}

const thai = translator('th')
const styled = (style: Block['style'], ...texts: (string | null)[]): Block[] =>
  texts.flatMap((text) => (text ? {style, text} : []))
const under = (label: string, lines: string[]): Block[] =>
  lines.length > 0 ? [...styled('label', label), ...styled('text', ...lines)] : []
const counted = (names: string[]) => names.map((name, at) => `${at + 1}. ${name}`)

const headOf = (document: MinutesDocument): Block[] => [
  ...styled('subtitle', document.title, document.number, document.when, document.where),
  ...under('ผู้มาประชุม', counted(document.present)),
  ...under('ผู้ไม่มาประชุม', counted(document.absent)),
  ...under('ผู้เข้าร่วมประชุม', counted(document.attending)),
  ...styled('label', document.begins),
  ...styled('text', ...(document.course ?? []), document.opening),
]

const bodyOf = ({title, paragraphs, resolution}: MinutesItem): Block[] => [
  ...styled('label', title),
  ...styled('text', ...paragraphs),
  ...under('มติที่ประชุม', resolution),
]

const endOf = ({closing, ends, takenBy, checkedBy}: MinutesDocument): Block[] => [
  ...styled('text', closing),
  ...styled('label', ends),
  ...styled('text', `(${takenBy}) ผู้จดรายงานการประชุม`, checkedBy && `(${checkedBy}) ผู้ตรวจรายงานการประชุม`),
]

/**
 * Splits the minutes into parts. A restricted item gets pages of its own, which can be stamped, returned or left out
 * without moving the other pages.
 */
export function minutesParts({document, items}: PackMinutes): Part[] {
  let part: Part = {key: 'head', blocks: [], shown: []}
  const parts = [part]
  function add(blocks: Block[], shown = blocks, restricted?: ItemForReader) {
    if (restricted || part.restricted) {
      part = {key: restricted?.item.id ?? `after-${part.key}`, blocks: [], shown: [], ...(restricted && {restricted})}
      parts.push(part)
    }
    part.blocks.push(...blocks)
    part.shown.push(...shown)
  }
  add(headOf(document))
  for (const {heading, items: entries} of document.parts) {
    if (entries.length === 0) add(under(heading, [thai('pack.paper.none')]))
    for (const [at, entry] of entries.entries()) {
      const each = items.find(({item}) => item.id === entry.itemId)
      if (!each) continue
      const above = at === 0 ? styled('label', heading) : []
      const notice = each.leftOut && styled('text', thai(`pack.paper.${each.leftOut}`, {number: each.number}))
      const body = bodyOf(entry)
      add([...above, ...body], [...above, ...(notice ?? body)], each.isRestricted ? each : undefined)
    }
  }
  add(endOf(document))
  return parts
}
