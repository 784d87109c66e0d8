// Reads what the pages of a PDF show as paragraphs and tables.
import {type PDFDocument, PDFObjectParser, PDFRawStream} from '@cantoo/pdf-lib'
import {flattenPdf, openPdfWithViewerAppearance} from '../foreign-page.ts'
import {parseOperations} from '../layers.ts'
import {decodePdfStream, getPdfEntry, pdfName, readPdfString} from '../objects.ts'
import {unknownColour, white} from '../public-copy/colours.ts'
import {actualTextTag, type Box, type Character, listPageMarks, type PageMarks} from '../public-copy/pdf-marks.ts'
import {openWithoutPictures} from '../public-copy/pdf-visibility.ts'
import {type FlowBlock, type FlowPage, type FlowPages, flowLimits, requireCertain} from './flow.ts'
import {joinLetters, requireLegible} from './letters.ts'
import {buildBlocks, buildLines} from './paragraphs.ts'
import {buildRuledTable, enclose, findGrids, type Grid, isInside, isRule} from './tables.ts'
import {boxesMeet, listEdges, selectVisible, toBox} from './visibility.ts'

/** An emblem, a seal and a signature take less of a page than this. */
const maxPictureShare = 0.08

const sizeOf = ([left, bottom, right, top]: Box) => (right - left) * (top - bottom)

/** PDF.js reports only the tag of marked content, so each `ActualText` is moved into its tag. */
export function moveActualTextsToTags({context}: PDFDocument): void {
  function rewrite({operator, text}: {operator: string; text: string}): string {
    const start = operator === 'BDC' && text.includes('/ActualText') ? text.indexOf('<<') : -1
    if (start < 0) return text
    const properties = PDFObjectParser.forBytes(Buffer.from(text.slice(start), 'latin1'), context).parseObject()
    return ` /${actualTextTag}${Buffer.from(readPdfString(getPdfEntry(properties, 'ActualText'))).toString('hex')} BMC`
  }
  for (const [ref, object] of context.enumerateIndirectObjects()) {
    if (!(object instanceof PDFRawStream) || getPdfEntry(object.dict, 'Subtype') !== pdfName('Form')) continue
    const content = decodePdfStream(object).toString('latin1')
    if (!content.includes('/ActualText')) continue
    for (const key of ['Filter', 'DecodeParms']) object.dict.delete(pdfName(key))
    const rewritten = Array.from(parseOperations(content), rewrite).join('')
    context.assign(ref, PDFRawStream.of(object.dict, Buffer.from(rewritten, 'latin1')))
  }
}

/** Lists the pictures and drawings of a page, other than rules and the shading of text or cells. */
function listPictures({areas, strokes}: PageMarks, grids: readonly Grid[], letters: readonly Character[]): Box[] {
  const filled = areas.flatMap(({outlines: [outline], colour}) => {
    if (colour === white) return []
    if (!outline) return [toBox([0, 0], [Infinity, Infinity])]
    const {box} = outline
    const isStraight = colour !== unknownColour && listEdges(outline).every((edge) => isRule(toBox(...edge)))
    const isShading = () =>
      grids.some((grid) => boxesMeet(grid.box, box)) || letters.some((each) => isInside(box, each))
    return isRule(box) || (isStraight && isShading()) ? [] : [box]
  })
  const slanted = strokes.map(({from, to}) => toBox(from, to)).filter((box) => !isRule(box))
  return slanted.length > 0 ? [...filled, enclose(slanted)] : filled
}

/** @throws UncertainText */
function buildPage(marks: PageMarks, page: Box): FlowPage {
  const {characters, areas, strokes} = marks
  requireCertain(characters.length + areas.length + strokes.length <= flowLimits.marksOnPage, 'too much to examine')
  const letters = selectVisible(joinLetters(characters), marks, page)
  requireLegible(letters)
  const grids = findGrids(marks).sort((a, b) => b.box[3] - a.box[3])
  const pictures = listPictures(marks, grids, letters)
  requireCertain(
    pictures.reduce((sum, box) => sum + sizeOf(box), 0) <= maxPictureShare * sizeOf(page),
    'mostly pictures',
  )
  // A tick in a cell may be all that the table says.
  requireCertain(!grids.some(({box}) => pictures.some((picture) => boxesMeet(box, picture))), 'a picture in a table')
  const byGrid = Map.groupBy(letters, (letter) => grids.find(({box}) => isInside(box, letter)))
  let lines = buildLines(byGrid.get(undefined) ?? [])
  const margin = Math.max(page[2] * 0.75, ...lines.map(({right}) => right))
  const blocks: FlowBlock[] = []
  for (const grid of grids) {
    const above = lines.filter(({y}) => y >= grid.box[3])
    lines = lines.slice(above.length)
    requireCertain(!lines.some(({y}) => y > grid.box[1]), 'text beside a table')
    requireCertain(!grids.some((other) => other !== grid && boxesMeet(other.box, grid.box)), 'a table in a table')
    blocks.push(...buildBlocks(above, margin), buildRuledTable(grid, byGrid.get(grid) ?? []))
  }
  blocks.push(...buildBlocks(lines, margin))
  requireCertain(
    letters.some(({text}) => text.trim()),
    'no text',
  )
  return {blocks, hasPictures: pictures.length > 0}
}

export async function readPdfFlow(bytes: Uint8Array): Promise<FlowPages> {
  const end = performance.now() + flowLimits.seconds * 1000
  const {pdf: source, isFaithful} = await openPdfWithViewerAppearance(bytes)
  if (!isFaithful) return []
  // The flat copy is upright, and has the stamps and boxes of annotations in its pages.
  const flat = await flattenPdf(source)
  moveActualTextsToTags(flat)
  const pdf = await openWithoutPictures(flat)
  const pages: FlowPages = []
  let characters = 0
  try {
    while (pages.length < Math.min(pdf.numPages, flowLimits.pages) && performance.now() < end) {
      const page = await pdf.getPage(pages.length + 1)
      const marks = listPageMarks(page)
      pages.push(await marks.then((found) => buildPage(found, page.view as Box)).catch(() => null))
      characters += pages.at(-1) ? (await marks).characters.length : 0
      page.cleanup()
      if (characters > flowLimits.characters) break
    }
  } finally {
    await pdf.loadingTask.destroy()
  }
  return pages
}
