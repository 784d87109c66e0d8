// Lays out a numbered meeting pack for the PDF: either the whole pack, or only the pages that update an earlier
// edition.

import {translator} from '#core'
import type {CombinedPdfDefinition, PdfParagraph} from '#lib/pdf'
import {asFileName} from '../agenda/download-name.ts'
import type {NumberedPack} from './number-pack.ts'
import {buildPackSections, formatMeetingPackTitle, listEmbeddedEnclosures, type PackSection} from './pack.paper.ts'
import {formatPageRange} from './pack.ts'
import {collectReservedPageLabels, comparePageLabels, getSectionRevisionsForEdition} from './page-numbers.ts'

type NumberedSection = PackSection & {labels: string[]}

const thai = translator('th')

/** Builds a line of text that lists the given page ranges, or nothing if there are none. */
function pagesLine(key: string, runs: string[][], style: PdfParagraph['style'] = 'text'): PdfParagraph[] {
  const ranges = runs.toSorted((a, b) => comparePageLabels(a[0], b[0])).flatMap((run) => formatPageRange(run) ?? [])
  return ranges.length > 0 ? [{style, text: thai(key, {pages: ranges.join(', ')})}] : []
}

/**
 * Builds the layout of a meeting pack's PDF. If `since` is an edition number, only the pages that changed after that
 * edition are included. `lost` holds the IDs of files that can no longer be read.
 */
export function buildMeetingPackLayout(
  pack: NumberedPack,
  since: number | undefined,
  lost: ReadonlySet<string>,
): CombinedPdfDefinition {
  const all = numberedSections(pack, lost)
  return {
    title: formatMeetingPackTitle(pack.row),
    pageWord: thai('pack.paper.page'),
    sections: since === undefined ? all : changesSince(pack, all, since),
    attachments: listEmbeddedEnclosures(pack).flatMap(({way, number, name, file: {id, mediaType}}, file) =>
      way === 'attached' && !lost.has(id) ? {name: asFileName(`${number} ${name}`), mediaType, file} : [],
    ),
  }
}

function numberedSections(pack: NumberedPack, lost: ReadonlySet<string>): NumberedSection[] {
  const now = getSectionRevisionsForEdition(pack.history)
  const unused = new Map(
    [...collectReservedPageLabels(pack.history)].map(([id, all]) => [id, all.slice(now.get(id)?.labels.length)]),
  )
  const sections = buildPackSections(pack, lost).map((section): NumberedSection => {
    const {id, content, isAbsent, instead} = section
    const {labels = [], edition = 0} = now.get(id) ?? {}
    if (id === 'cover' && 'blocks' in content) {
      const gaps = pagesLine('pack.paper.unused', [...unused.values()], 'subtitle')
      return {...section, labels, content: {blocks: [...content.blocks, ...gaps]}}
    }
    if (isAbsent) return {...section, labels: labels.slice(0, instead?.length ? 1 : 0)}
    if (edition === pack.history[0]?.edition) return {...section, labels}
    const gap = pagesLine('pack.paper.unused', [unused.get(id) ?? []]).map(({text}) => text)
    return {...section, labels, header: [thai('pack.paper.changedIn', {edition}), ...gap].join(' · ')}
  })
  return sections.sort((a, b) => comparePageLabels(a.labels[0], b.labels[0]))
}

function changesSince(
  {row, edition, history}: NumberedPack,
  sections: NumberedSection[],
  since: number,
): NumberedSection[] {
  const then = getSectionRevisionsForEdition(history, since)
  const now = getSectionRevisionsForEdition(history)
  // Mukda does not record which pages a reader has, so an item to which the reader was readmitted is always included.
  const isNewToReader = ({id, isReadmitted}: NumberedSection) =>
    id === 'contents' ? sections.some((each) => each.isReadmitted) : isReadmitted
  const changed = sections.filter(
    (each) => each.id === 'cover' || (now.get(each.id)?.edition ?? 0) > since || isNewToReader(each),
  )
  const pagesThen = (id: string) => then.get(id)?.labels.length ?? 0
  const replaced = changed.map(({id, labels}) => labels.slice(0, pagesThen(id)))
  const inserted = changed.map(({id, labels}) => labels.slice(pagesThen(id)))
  const removed = [...then].map(([id, {labels}]) => labels.slice(now.get(id)?.labels.length))
  // List the pages of every section that this user may not read, even if it was already withheld before. Mukda does not
  // record which sections the user received in the earlier edition, so it cannot tell what is newly withheld.
  const absent = sections.map(({id, isAbsent}) => (isAbsent && now.get(id)?.labels) || [])
  const blocks: PdfParagraph[] = [
    {style: 'heading', text: thai('pack.paper.sheet.title')},
    {style: 'text', text: formatMeetingPackTitle(row)},
    {style: 'label', text: thai('pack.paper.sheet.editions', {since, edition})},
    ...pagesLine('pack.paper.sheet.replace', replaced),
    ...pagesLine('pack.paper.sheet.insert', inserted),
    ...pagesLine('pack.paper.sheet.remove', removed),
    ...pagesLine('pack.paper.sheet.absent', absent),
    {style: 'note', text: thai('pack.paper.sheet.note')},
  ]
  const pages = sections.map((section): NumberedSection => {
    const {id, content, labels, bookmark} = section
    // An unchanged section prints nothing but stays in the list, because the table of contents refers to its first
    // page.
    if (!changed.includes(section)) return {id, content, labels, instead: []}
    return {...section, ...(bookmark && {bookmark: {...bookmark, nested: false}})}
  })
  return [{id: 'changes', content: {blocks}, labels: ['i', 'ii', 'iii']}, ...pages]
}
