// Writes a document as a Word file. It is imported on first use, because the library is slow to load.
import {
  AlignmentType,
  Document,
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
import {type DocumentElement, elementsIn, hasClass, textOf} from '../elements.ts'
import type {Imprint} from '../imprint.ts'
import {splitDocuments} from '../layout/page-numbers.ts'
import {a4, cm, lying, lyingWidth, size, size as sizes, upright, uprightWidth} from '../page-setup.ts'
import {blocksOf} from './word-blocks.ts'
import {flowOf, narrowGap} from './word-flow.ts'
import {font, fontTable, governmentTypeface, typefaceInUse} from './word-font.ts'
import {linesOf, pictureOf} from './word-runs.ts'


/** The side length of the imprint's QR code in pixels: 20 mm at 96 dpi. */
const side = 76

/** Positions an image relative to the page edge, converting twentieths of a point to EMUs (635 each). */
const fromEdge = (length: number) => ({relative: 'page', offset: length * 635}) as const

/**
 * Builds the imprint for the page footer, with the QR code floating in the lower left corner. It stays in the margin,
 * so that it does not shift the text.
 */
function imprinted({lines, check}: Imprint, wide: boolean): Paragraph[] {
  const floating = {
    horizontalPosition: fromEdge(cm(0.7)),
    verticalPosition: fromEdge((wide ? a4.width : a4.height) - cm(2.6)),
    wrap: {type: TextWrappingType.NONE},
  }
  return linesOf([lines.join('\n')], {size: size.imprint, white: 'lines'}).map(
    (runs, at) =>
      new Paragraph({
        children: check && at === 0 ? [pictureOf(check.qr, side, floating), ...runs] : runs,
        indent: {left: wide ? cm(1.75) : 0},
        spacing: {line: 220, lineRule: LineRuleType.EXACT},
      }),
  )
}

/**
 * Converts a document to a Word file.
 * @throws Error if the document contains an element that is not allowed at its position
 */
export async function wordFile(
  main: DocumentElement,
  title: string,
  typeface = governmentTypeface,
  imprint: Imprint | null = null,
): Promise<Buffer> {
  const file = typefaceInUse.run(typeface, () => documentOf(main, title, imprint))
  return Packer.toBuffer(file, false, [fontTable(typeface)])
}

function documentOf(main: DocumentElement, title: string, imprint: Imprint | null): Document {
  const thai = hasClass(main, 'thai-digits')
  const mark = elementsIn(main).find(isMark)
  const margins = {thai, secrecy: mark && textOf(mark), numbered: !hasClass(main, 'together'), imprint}
  return new Document({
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
      .flatMap(sectionsOf)
      .map((section, at, all) => sectionOf(section, all[at - 1], at === all.length - 1, margins)),
  })
}

const run = () => ({font: font(), size: sizes.text, sizeComplexScript: sizes.text})

const stamp = {id: 'Secrecy', name: 'Secrecy', run: {color: 'B1241C'}, paragraph: {alignment: AlignmentType.CENTER}}

const urgency = {id: 'Urgency', name: 'Urgency', run: stamp.run}

const stamped = (secrecy: string) =>
  linesOf([secrecy], {size: sizes.title, bold: true}).map((children) => new Paragraph({style: stamp.id, children}))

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
  style: {run: {font: font(), size: sizes.text}, paragraph: {indent: {left: cm(3.3), hanging: cm(0.8)}}},
})

/**
 * Whether an element is the confidentiality marking, which is moved from the text to the header and footer of every
 * page.
 */
const isMark = (part: DocumentElement) => hasClass(part, 'secrecy')

type Margins = {thai: boolean; secrecy: string | undefined; numbered: boolean; imprint: Imprint | null}

/** `first`: the section begins a document, so its first page is page 1 and shows no number. */
type Section = {wide: boolean; first: boolean; parts: DocumentElement[]}

/** Splits the document into sections: landscape parts get pages of their own. */
function sectionsOf(document: readonly DocumentElement[]): Section[] {
  const parts = document.filter((each) => each.tag !== 'h1' && !isMark(each))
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

function sectionOf(
  {wide, first, parts}: Section,
  previous: Section | undefined,
  last: boolean,
  margins: Margins,
): ISectionOptions {
  const {thai, secrecy, numbered} = margins
  const marked = () => (secrecy ? stamped(secrecy) : [])
  // Landscape margins are too narrow for the imprint. A landscape annex omits it, and a document that starts in
  // landscape gets a larger bottom margin.
  const imprint = first || !wide ? margins.imprint : null
  const footer = () => {
    const children = [...(imprint ? imprinted(imprint, wide) : []), ...marked()]
    return new Footer({children: children.length > 0 ? children : [new Paragraph(narrowGap)]})
  }
  const number = new TextRun({...run(), children: ['- ', PageNumber.CURRENT, ' -']})
  // A section inherits the headers and footers before it, which keeps a file of hundreds of letters small.
  const inherits = previous?.first && !previous.wide && !wide
  return {
    properties: {
      titlePage: first,
      page: {
        size: {...a4, orientation: wide ? PageOrientation.LANDSCAPE : PageOrientation.PORTRAIT},
        margin: wide
          ? {...lying, ...(imprint && {bottom: cm(2.7)})}
          : {...upright, ...(secrecy && {header: cm(0.7), footer: cm(0.7)})},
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
    children: flowOf(
      blocksOf(parts, {width: wide ? lyingWidth : uprightWidth, manner: {size: sizes.text}}),
      last ? 0 : 1,
    ),
  }
}
