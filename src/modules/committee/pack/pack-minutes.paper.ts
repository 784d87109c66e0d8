// The minutes to be confirmed, in the order of their own print (`views/committee/minutes/print.hbs`).
import {translator} from '#core'
import type {Block} from '#lib/pdf'
import type {MinutesDocument, MinutesItem} from '../minutes/minutes-document.ts'
import type {AgendaItemTable} from '../tables.ts'

/** `leftOut`: why the item is not in this pack. `apart`: its reader may read it, but gets it by another way. */
export type ItemForReader = {item: AgendaItemTable; number: string; leftOut: 'withheld' | 'apart' | null}

/** `items`: those of the earlier meeting. `isRestricted`: it is secret, or somebody was recused from it. */
export type PackMinutes = {document: MinutesDocument; items: (ItemForReader & {isRestricted: boolean})[]}

/** `shown`: the `blocks` as this reader gets them. `restricted`: the one item that the part holds. */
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

/** A restricted item has pages of its own, so that they can be stamped, returned or left out while the rest stays in place. */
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
