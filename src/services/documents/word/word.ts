// Writes a document as a Word file. This runs in a worker thread; see `word-thread.ts`.
import {
  AlignmentType,
  Footer,
  Header,
  type ISectionOptions,
  LevelFormat,
  LineRuleType,
  NumberFormat,
  Packer,
  PageNumber,
  PageOrientation,
  Paragraph,
  TextRun,
  TextWrappingType,
} from 'docx'
import {childElements, type DocumentElement, getNodeText, hasClass} from '../elements.ts'
import type {DocumentVerificationMark} from '../imprint.ts'
import {splitDocuments} from '../layout/page-numbers.ts'
import {
  a4SizeInTwips,
  cmToTwips,
  fontSizes,
  landscapeMargins,
  landscapeTextWidth,
  portraitMargins,
  portraitTextWidth,
  fontSizes as sizes,
} from '../page-setup.ts'
import {toWordBlocks} from './word-blocks.ts'
import {layOutWordBlocks, spacerParagraphFormat} from './word-flow.ts'
import {buildWordFontTable, currentTypefaceStorage, currentWordFont, governmentTypeface} from './word-font.ts'
import {DocumentWithDeferredRows, writeDeferredRows} from './word-rows.ts'
import {buildQrImageRun, toWordLines} from './word-runs.ts'

/** The side length of the imprint's QR code in pixels: 20 mm at 96 dpi. */
const qrSide = 76

/** Positions an image relative to the page edge, converting twentieths of a point to EMUs (635 each). */
const fromEdge = (length: number) => ({relative: 'page', offset: length * 635}) as const

/**
 * Builds the page footer with the document's verification text and QR code. The QR code floats in the lower left
 * margin, so that it does not push the text aside.
 */
function buildImprintParagraphs({lines, check}: DocumentVerificationMark, wide: boolean): Paragraph[] {
  const floating = {
    horizontalPosition: fromEdge(cmToTwips(0.7)),
    verticalPosition: fromEdge((wide ? a4SizeInTwips.width : a4SizeInTwips.height) - cmToTwips(2.6)),
    wrap: {type: TextWrappingType.NONE},
  }
  return toWordLines([lines.join('\n')], {size: fontSizes.imprint, white: 'lines'}).map(
    (runs, at) =>
      new Paragraph({
        children: check && at === 0 ? [buildQrImageRun(check.qr, qrSide, floating), ...runs] : runs,
        indent: {left: wide ? cmToTwips(1.75) : 0},
        spacing: {line: 220, lineRule: LineRuleType.EXACT},
      }),
  )
}

/**
 * Converts a document to a Word file.
 * @throws Error if the document contains an element that is not allowed at its position
 */
export async function buildWordFile(
  main: DocumentElement,
  title: string,
  typeface = governmentTypeface,
  imprint: DocumentVerificationMark | null = null,
): Promise<Buffer> {
  return currentTypefaceStorage.run(typeface, async () => {
    const file = buildDocument(main, title, imprint)
    return writeDeferredRows(await Packer.toBuffer(file, false, [buildWordFontTable(typeface)]), file)
  })
}

function buildDocument(main: DocumentElement, title: string, imprint: DocumentVerificationMark | null) {
  const thai = hasClass(main, 'thai-digits')
  const mark = childElements(main).find(isSecrecyMark)
  const margins = {thai, secrecy: mark && getNodeText(mark), numbered: !hasClass(main, 'together'), imprint}
  return new DocumentWithDeferredRows({
    title,
    creator: 'Mukda',
    lastModifiedBy: 'Mukda',
    compatibility: {version: 15},
    styles: {default: styles(), paragraphStyles: [stamp, urgency]},
    numbering: {
      config: [
        {reference: 'ol', levels: [level(thai ? LevelFormat.THAI_NUMBERS : LevelFormat.DECIMAL, '%1.')]},
        {reference: 'ul', levels: [level(LevelFormat.BULLET, '-')]},
      ],
    },
    sections: splitDocuments(main)
      .flatMap(splitIntoSections)
      .map((section, at, all) => buildSection(section, all[at - 1], at === all.length - 1, margins)),
  })
}

const run = () => ({font: currentWordFont(), size: sizes.text, sizeComplexScript: sizes.text})

const stamp = {id: 'Secrecy', name: 'Secrecy', run: {color: 'B1241C'}, paragraph: {alignment: AlignmentType.CENTER}}

const urgency = {id: 'Urgency', name: 'Urgency', run: stamp.run}

const buildSecrecyParagraphs = (secrecy: string) =>
  toWordLines([secrecy], {size: sizes.title, bold: true}).map((children) => new Paragraph({style: stamp.id, children}))

function styles() {
  const heading = {run: {...run(), bold: true, color: '000000'}}
  return {
    document: {
      run: {...run(), language: {value: 'th-TH', bidirectional: 'th-TH', eastAsia: 'th-TH'}},
      paragraph: {spacing: {after: 0}},
    },
    title: heading,
    heading1: heading,
    heading2: heading,
    heading3: heading,
  }
}

const level = (format: (typeof LevelFormat)[keyof typeof LevelFormat], text: string) => ({
  level: 0,
  format,
  text,
  style: {
    run: {font: currentWordFont(), size: sizes.text},
    paragraph: {indent: {left: cmToTwips(3.3), hanging: cmToTwips(0.8)}},
  },
})

/**
 * Whether an element is the confidentiality marking, which is moved from the text to the header and footer of every
 * page.
 */
const isSecrecyMark = (part: DocumentElement) => hasClass(part, 'secrecy')

type Margins = {thai: boolean; secrecy: string | undefined; numbered: boolean; imprint: DocumentVerificationMark | null}

/**
 * A section of the Word file. `first` is true if the section starts a new document: page numbering then restarts at 1,
 * and the first page shows no number.
 */
type Section = {wide: boolean; first: boolean; parts: DocumentElement[]}

/** Splits the document into sections: landscape parts get pages of their own. */
function splitIntoSections(document: readonly DocumentElement[]): Section[] {
  const parts = document.filter((each) => each.tag !== 'h1' && !isSecrecyMark(each))
  // A trailing page break is dropped, because the next section starts a new page anyway.
  if (hasClass(parts.at(-1) ?? '', 'page-break')) parts.pop()
  const sections: Section[] = []
  for (const part of parts) {
    const wide = hasClass(part, 'sheet-wide')
    const last = sections.at(-1)
    if (last?.wide === wide) last.parts.push(part)
    else sections.push({wide, first: !last, parts: [part]})
  }
  return sections
}

function buildSection(
  {wide, first, parts}: Section,
  previous: Section | undefined,
  last: boolean,
  margins: Margins,
): ISectionOptions {
  const {thai, secrecy, numbered} = margins
  const marked = () => (secrecy ? buildSecrecyParagraphs(secrecy) : [])
  // Landscape margins are too narrow for the verification QR code and its text. A landscape annex omits them, and a
  // document that starts in landscape gets a larger bottom margin.
  const imprint = first || !wide ? margins.imprint : null
  const footer = () => {
    const children = [...(imprint ? buildImprintParagraphs(imprint, wide) : []), ...marked()]
    return new Footer({children: children.length > 0 ? children : [new Paragraph(spacerParagraphFormat)]})
  }
  const number = new TextRun({...run(), children: ['- ', PageNumber.CURRENT, ' -']})
  // A section inherits the headers and footers before it, which keeps a file of hundreds of letters small.
  const inherits = previous?.first && !previous.wide && !wide
  return {
    properties: {
      titlePage: first,
      page: {
        size: {...a4SizeInTwips, orientation: wide ? PageOrientation.LANDSCAPE : PageOrientation.PORTRAIT},
        margin: wide
          ? {...landscapeMargins, ...(imprint && {bottom: cmToTwips(2.7)})}
          : {...portraitMargins, ...(secrecy && {header: cmToTwips(0.7), footer: cmToTwips(0.7)})},
        pageNumbers: {formatType: thai ? NumberFormat.THAI_NUMBERS : NumberFormat.DECIMAL, ...(first && {start: 1})},
      },
    },
    ...(!inherits && {
      headers: {
        default: new Header({
          children: [...marked(), new Paragraph({alignment: AlignmentType.CENTER, children: numbered ? [number] : []})],
        }),
        first: new Header({children: secrecy ? marked() : [new Paragraph({})]}),
      },
    }),
    ...(!inherits && (secrecy || margins.imprint) && {footers: {default: footer(), first: footer()}}),
    // Every section except the last ends with an empty paragraph. The last line is kept with that paragraph to avoid a
    // blank page.
    children: layOutWordBlocks(
      toWordBlocks(parts, {width: wide ? landscapeTextWidth : portraitTextWidth, manner: {size: sizes.text}}),
      last ? 0 : 1,
    ),
  }
}
