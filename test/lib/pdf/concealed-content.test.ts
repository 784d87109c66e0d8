import {degrees, PDFDocument, PDFName, type PDFPage, StandardFonts} from '@cantoo/pdf-lib'
import {utils, write} from '@e965/xlsx'
import test, {type ExecutionContext} from 'ava'
import {Paragraph} from 'docx'
import type {PublishableKind} from '#lib/file-kinds'
import {makePublicCopyInWorker} from '#lib/pdf'
import {
  buildOdfFile,
  createOfficeRelationshipAdder,
  editZipParts,
  embeddedPicture,
  odfSheet,
} from '../../support/formats/linked-files.ts'
import {buildTestWordFile} from '../../support/formats/office.ts'
import {buildTestZip} from '../../support/formats/zip.ts'

type Files = Record<string, Uint8Array | Promise<Uint8Array>>

/** Checks that each file is refused for exactly the cause under which it is listed, or is `accepted`. */
async function assertOutcomes(t: ExecutionContext, kind: PublishableKind, outcomes: Record<string, Files>) {
  t.timeout(300_000)
  for (const [expected, files] of Object.entries(outcomes))
    for (const [name, file] of Object.entries(files)) {
      const copy = await makePublicCopyInWorker(await file, kind)
      t.is('obstacles' in copy ? copy.obstacles.map(({cause}) => cause).join() : 'accepted', expected, name)
    }
}

async function pdf(content: string, edit = (_page: PDFPage) => {}): Promise<Uint8Array> {
  const file = await PDFDocument.create()
  const page = file.addPage([600, 800])
  page.node.setFontDictionary(PDFName.of('F'), (await file.embedFont(StandardFonts.Helvetica)).ref)
  page.node.setXObject(PDFName.of('Photo'), (await file.embedPng(embeddedPicture)).ref)
  page.node.setExtGState(PDFName.of('Faint'), file.context.obj({ca: 0.3}))
  page.node.addContentStream(file.context.register(file.context.stream(content)))
  edit(page)
  return file.save()
}

test.serial('text in a PDF is refused if it is off the page, covered or in the colour of its background', (t) => {
  const text = (x = 70, y = 700) => `BT /F 12 Tf ${x} ${y} Td (Malee earns 45000) Tj ET`
  const box = '65 695 300 18 re f'
  const photo = 'q 600 0 0 800 0 0 cm /Photo Do Q'
  return assertOutcomes(t, 'pdf', {
    textOffPage: {
      cropped: pdf(text(70, 60), (page) => page.setCropBox(0, 144, 600, 656)),
      beside: pdf(text(700)),
      'running over the edge': pdf(text(540)),
    },
    concealedText: {
      'black box': pdf(`${text()} ${box}`),
      'white box on one word': pdf(`${text()} 1 g 137 695 40 18 re f`),
      'box on a turned page': pdf(`${text()} q 2 0 0 2 65 695 cm 0 0 99 9 re f Q`, (page) =>
        page.setRotation(degrees(90)),
      ),
      'black highlight': pdf(`${box} ${text()}`),
      white: pdf(`1 g ${text()}`),
      'box on a recognised scan': pdf(`${photo} 3 Tr ${text()} ${box}`),
    },
    accepted: {
      'white heading': pdf(`0 0 0.5 rg ${box} 1 g ${text()}`),
      'white on a photograph': pdf(`${photo} 1 g ${text()}`),
      'recognised scan': pdf(`${text()} ${photo}`),
      "printer's margins": pdf(`0 20 m 15 20 l S ${text()}`, (page) => page.setCropBox(20, 20, 560, 760)),
      frame: pdf(`${text()} 60 690 300 30 re 61 691 298 28 re f*`),
      'struck through': pdf(`${text()} 65 703 300 1 re f`),
      'translucent marker': pdf(`${text()} /Faint gs 1 1 0 rg ${box}`),
      'clipped fill': pdf(`${text()} 0 0 600 99 re W n 0 0 600 800 re f`),
    },
  })
})

const picture = (crop: string) => `<a:blipFill><a:srcRect ${crop}/></a:blipFill>`

test.serial('a Word file is refused for a cropped picture or for text in the colour of its background', (t) => {
  const styles = `<w:style w:styleId="White"><w:rPr><w:color w:val="FFFFFF"/></w:rPr></w:style>
    <w:style w:styleId="Derived"><w:basedOn w:val="White"/></w:style>
    <w:style w:styleId="Banded"><w:tblStylePr><w:tcPr><w:shd w:fill="000080"/></w:tcPr></w:tblStylePr></w:style>`
  const word = async (body: string) =>
    editZipParts(await buildTestWordFile(new Paragraph('ประกาศ')), {
      'word/document.xml': (xml) => xml.replace('<w:body>', `$&${body}`),
      'word/styles.xml': (xml) => xml.replace('</w:styles>', `${styles}$&`),
    })
  const text = (run: string, paragraph = '', content = 'ลับ') =>
    `<w:p><w:pPr>${paragraph}</w:pPr><w:r><w:rPr>${run}</w:rPr><w:t>${content}</w:t></w:r></w:p>`
  const table = (content: string, cell: string, properties = '') =>
    `<w:tbl><w:tblPr>${properties}</w:tblPr><w:tr><w:tc><w:tcPr>${cell}</w:tcPr>${content}</w:tc></w:tr></w:tbl>`
  const white = '<w:color w:val="FFFFFF"/>'
  const shading = (fill: string) => `<w:shd w:val="clear" w:color="auto" w:fill="${fill}"/>`
  return assertOutcomes(t, 'docx', {
    croppedPictures: {half: word(picture('b="50000"')), legacy: word('<v:imagedata cropleft="32768f"/>')},
    concealedText: {
      white: word(text(white)),
      'white by style': word(text('', '<w:pStyle w:val="Derived"/>')),
      'white in a plain cell': word(table(text(white), shading('auto'))),
      'black highlight': word(text('<w:highlight w:val="black"/>')),
      'black shading': word(text(shading('000000'))),
      'black in a black cell': word(table(text('<w:color w:val="000000"/>'), shading('000000'))),
    },
    accepted: {
      'trimmed logo': word(picture('l="4000" t="4000" r="4000" b="4000"')),
      'white heading': word(text(white, shading('000080'))),
      'white in a filled cell': word(table(text(white), shading('000080'))),
      'white in a styled table': word(table(text(white), shading('auto'), '<w:tblStyle w:val="Banded"/>')),
      'automatic colour in a black cell': word(table(text(''), shading('000000'))),
      'white in a text box': word(`<w:drawing>${text(white)}</w:drawing>`),
      'white before a picture': word(`<wp:anchor behindDoc="1"/>${text(white)}`),
      'white dots as spacing': word(text(white, '', '.....')),
      'yellow highlight': word(text('<w:highlight w:val="yellow"/>')),
    },
  })
})

test.serial('slides are refused for a cropped picture or for text in the colour of its background', (t) => {
  const link = (type: string, target: string) => createOfficeRelationshipAdder(type, target, 'Internal')('')
  const slides = (slide: string, layout = '') =>
    buildTestZip({
      '_rels/.rels': link('officeDocument', 'main.xml'),
      'main.xml': '<p:presentation><p:sldId r:id="added"/></p:presentation>',
      '_rels/main.xml.rels': link('slide', 'slide.xml'),
      'slide.xml': `<p:sld>${slide}</p:sld>`,
      '_rels/slide.xml.rels': link('slideLayout', 'layout.xml'),
      'layout.xml': `<p:sldLayout>${layout}</p:sldLayout>`,
    })
  const fill = (colour: string) => `<a:solidFill><a:srgbClr val="${colour}"/></a:solidFill>`
  const text = (run: string, shape = '') =>
    `<p:sp><p:spPr><a:prstGeom/>${shape}</p:spPr><a:r><a:rPr>${run}</a:rPr><a:t>ลับ</a:t></a:r></p:sp>`
  return assertOutcomes(t, 'pptx', {
    croppedPictures: {half: slides(picture('l="25000" r="25000"'))},
    concealedText: {
      white: slides(text(fill('FFFFFF'))),
      'black highlight': slides(text('<a:highlight><a:srgbClr val="000000"/></a:highlight>')),
      'black in a black box': slides(text(fill('000000'), fill('000000'))),
    },
    accepted: {
      'dark background': slides(text(fill('FFFFFF')), `<p:bg><p:bgPr>${fill('000040')}</p:bgPr></p:bg>`),
      'white on another shape': slides(text('', fill('000040')) + text(fill('FFFFFF'))),
      "the template's picture": slides(text(''), picture('b="50000"')),
    },
  })
})

test.serial('a workbook is refused for a cell whose colours or number format conceal its value', (t) => {
  function workbook(v: string | number, z = 'General'): Buffer {
    const sheet = {'!ref': 'A1', A1: {t: typeof v === 'number' ? 'n' : 's', v, z}}
    return write(utils.book_new(sheet, 'a'), {type: 'buffer', bookType: 'xlsx', bookSST: true})
  }
  const coloured = (font: string, fill = '', {run = '', sheet = ''} = {}) =>
    editZipParts(workbook('ลับ'), {
      'xl/styles.xml': () =>
        `<styleSheet><fonts><font>${font}</font></fonts><fills><fill>${fill}</fill></fills><cellXfs><xf fontId="0" fillId="0"/></cellXfs></styleSheet>`,
      'xl/sharedStrings.xml': (xml) => (run ? xml.replace(/<t>.*<\/t>/, `<r><rPr>${run}</rPr>$&</r>`) : xml),
      'xl/worksheets/sheet1.xml': (xml) => xml.replace('</sheetData>', `$&${sheet}`),
    })
  const white = '<color theme="0"/>'
  const black = '<patternFill patternType="solid"><fgColor rgb="FF000000"/></patternFill>'
  const conditional = (range: string) => ({sheet: `<conditionalFormatting sqref="${range}"/>`})
  return assertOutcomes(t, 'xlsx', {
    hiddenCells: {number: workbook(45_210, '"***"'), text: workbook('ลับ', '"xxx";"xxx";"xxx";"xxx"')},
    concealedText: {
      white: coloured('<color rgb="00FFFFFF"/>'),
      'white beside a conditional format': coloured(white, '', conditional('B1:B9')),
      'white part of a cell': coloured('', '', {run: white}),
      'black fill': coloured('', black),
    },
    accepted: {
      'white heading': coloured(white, black),
      'white part of a filled cell': coloured('', black, {run: white}),
      'white with a conditional format': coloured(white, '', conditional('C3 A1')),
      unit: workbook(5, '#,##0 "บาท; ถ้วน"'),
      'dash for zero': workbook(0, '#,##0;-#,##0;"-"'),
      date: workbook(45_210, '[$-107041E]d mmmm yyyy;@'),
    },
  })
})

test.serial(
  'an OpenDocument file is refused for a cropped picture, concealing colours or a masked value',
  async (t) => {
    const style = (properties: string) => ({styles: `<style:style style:name="S">${properties}</style:style>`})
    const text = (properties: string) =>
      buildOdfFile('text', '<text:p text:style-name="S">ลับ</text:p>', style(properties))
    const white = '<style:text-properties fo:color="#ffffff"/>'
    const points = embeddedPicture.readUInt32BE(20) * 0.75
    const cropped = (share: number) =>
      buildOdfFile(
        'text',
        '<draw:frame draw:style-name="S" svg:width="9cm" svg:height="9cm"><draw:image xlink:href="Pictures/own.png"/></draw:frame>',
        style(`<style:graphic-properties fo:clip="rect(0in, 0in, ${points * share}pt, 0in)"/>`),
      )
    await assertOutcomes(t, 'odt', {
      croppedPictures: {half: cropped(0.5)},
      concealedText: {white: text(white), highlight: text('<style:text-properties fo:background-color="#000000"/>')},
      accepted: {
        'trimmed logo': cropped(0.05),
        'white heading': text(`<style:paragraph-properties fo:background-color="#000080"/>${white}`),
      },
    })
    const sheet = (cell: string, properties = '') =>
      buildOdfFile(
        'spreadsheet',
        odfSheet('', cell).replace('<table:table-row>', '<table:table-column table:default-cell-style-name="S"/>$&'),
        style(properties),
      )
    await assertOutcomes(t, 'ods', {
      hiddenCells: {number: sheet('office:value="45210"'), text: sheet('office:string-value="ลับ"')},
      concealedText: {'white column': sheet('', white)},
      accepted: {
        'white heading': sheet('', `<style:table-cell-properties fo:background-color="#000080"/>${white}`),
        'TRUE as a word': sheet('office:value="1"'),
        "a formula's text": sheet('office:string-value="Own words"'),
      },
    })
  },
)
