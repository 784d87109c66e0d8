// Lays out the minutes awaiting confirmation inside a meeting pack, in the same order as
// `views/committee/minutes/print.hbs`.
import {translator} from '#core'
import type {PdfParagraph} from '#lib/pdf'
import type {MinutesDocument, MinutesItem} from '../minutes/minutes-document.ts'
import type {AgendaItemTable} from '../tables.ts'

/**
 * An agenda item in one reader's pack. `leftOut` says why it is omitted: `withheld` if the reader may not read it, or
 * `apart` if the reader gets it separately.
 */
export type PackItemVisibility = {item: AgendaItemTable; number: string; leftOut: 'withheld' | 'apart' | null}

/**
 * The minutes and agenda items of an earlier meeting, for inclusion in a meeting pack. `isRestricted` marks an item
 * that is secret or from which someone was recused.
 */
export type PackMinutes = {document: MinutesDocument; items: (PackItemVisibility & {isRestricted: boolean})[]}

/**
 * A group of consecutive pages of the minutes in a meeting pack. `blocks` is their full text, and `shown` is the text
 * that the pack's recipient may see. `restricted` is set if the pages hold just one agenda item, which is secret or has
 * a recusal.
 */
type MinutesPart = {key: string; blocks: PdfParagraph[]; shown: PdfParagraph[]; restricted?: PackItemVisibility}

const thai = translator('th')
const styledBlocks = (style: PdfParagraph['style'], ...texts: (string | null)[]): PdfParagraph[] =>
  texts.flatMap((text) => (text ? {style, text} : []))
const labelledBlocks = (label: string, lines: string[]): PdfParagraph[] =>
  lines.length > 0 ? [...styledBlocks('label', label), ...styledBlocks('text', ...lines)] : []
const numberNames = (names: string[]) => names.map((name, at) => `${at + 1}. ${name}`)

const openingBlocks = (document: MinutesDocument): PdfParagraph[] => [
  ...styledBlocks('subtitle', document.title, document.number, document.when, document.where),
  ...labelledBlocks('ผู้มาประชุม', numberNames(document.present)),
  ...labelledBlocks('ผู้ไม่มาประชุม', numberNames(document.absent)),
  ...labelledBlocks('ผู้เข้าร่วมประชุม', numberNames(document.attending)),
  ...styledBlocks('label', document.begins),
  ...styledBlocks('text', ...(document.course ?? []), document.opening),
]

const itemBlocks = ({title, paragraphs, resolution}: MinutesItem): PdfParagraph[] => [
  ...styledBlocks('label', title),
  ...styledBlocks('text', ...paragraphs),
  ...labelledBlocks('มติที่ประชุม', resolution),
]

const closingBlocks = ({closing, ends, takenBy, checkedBy}: MinutesDocument): PdfParagraph[] => [
  ...styledBlocks('text', closing),
  ...styledBlocks('label', ends),
  ...styledBlocks('text', `(${takenBy}) ผู้จดรายงานการประชุม`, checkedBy && `(${checkedBy}) ผู้ตรวจรายงานการประชุม`),
]

/**
 * Splits the minutes into groups of pages. An item that is secret or has a recusal gets its own pages. These can then
 * be stamped with a copy number, collected after the meeting, or omitted for a member, without renumbering the other
 * pages.
 */
export function splitMinutesIntoParts({document, items}: PackMinutes): MinutesPart[] {
  let part: MinutesPart = {key: 'head', blocks: [], shown: []}
  const parts = [part]
  function add(blocks: PdfParagraph[], shown = blocks, restricted?: PackItemVisibility) {
    if (restricted || part.restricted) {
      part = {key: restricted?.item.id ?? `after-${part.key}`, blocks: [], shown: [], ...(restricted && {restricted})}
      parts.push(part)
    }
    part.blocks.push(...blocks)
    part.shown.push(...shown)
  }
  add(openingBlocks(document))
  for (const {heading, items: entries} of document.parts) {
    if (entries.length === 0) add(labelledBlocks(heading, [thai('pack.paper.none')]))
    for (const [at, entry] of entries.entries()) {
      const each = items.find(({item}) => item.id === entry.itemId)
      if (!each) continue
      const above = at === 0 ? styledBlocks('label', heading) : []
      const notice = each.leftOut && styledBlocks('text', thai(`pack.paper.${each.leftOut}`, {number: each.number}))
      const body = itemBlocks(entry)
      add([...above, ...body], [...above, ...(notice ?? body)], each.isRestricted ? each : undefined)
    }
  }
  add(closingBlocks(document))
  return parts
}
