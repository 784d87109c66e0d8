// Builds office files that link to an external URL, and ordinary files to compare them with.
import {crc32, deflateSync, gzipSync} from 'node:zlib'
import {CFB} from '@e965/xlsx'
import {ImageRun, Paragraph, TextRun} from 'docx'
import {unzipParts, zipParts} from '#lib/zip'
import {buildTestWordFile} from './office.ts'

type Parts = Record<string, string | Buffer>

/**
 * Builds a PNG image of a black square. Tests give each image a different width, so that they can tell which image
 * ended up in a converted PDF.
 */
export function buildBlackSquarePng(width: number): Buffer {
  const integer = (value: number) => Buffer.from(value.toString(16).padStart(8, '0'), 'hex')
  const chunk = (name: string, ...data: Buffer[]) => {
    const body = Buffer.concat([Buffer.from(name), ...data])
    return [integer(body.length - 4), body, integer(crc32(body))]
  }
  return Buffer.concat([
    Buffer.from('89504e470d0a1a0a', 'hex'),
    ...chunk('IHDR', integer(width), integer(width), Buffer.from([8, 2, 0, 0, 0])),
    ...chunk('IDAT', deflateSync(Buffer.alloc(width * (3 * width + 1)))),
    ...chunk('IEND'),
  ])
}

export const embeddedPictureWidth = 23
export const embeddedPicture = buildBlackSquarePng(embeddedPictureWidth)

const odf = 'urn:oasis:names:tc:opendocument:xmlns'
const xlink = 'xmlns:xlink="http://www.w3.org/1999/xlink"'
const namespaces = [
  ...['office', 'text', 'style', 'table', 'chart', 'form', 'meta', 'manifest'].map(
    (name) => `xmlns:${name}="${odf}:${name}:1.0"`,
  ),
  `xmlns:draw="${odf}:drawing:1.0" xmlns:svg="${odf}:svg-compatible:1.0" xmlns:of="${odf}:of:1.2" ${xlink}`,
].join(' ')

export const odfXml = (root: string, content: string) => `<${root} ${namespaces}>${content}</${root}>`
export const buildOdfContentXml = (kind: string, body: string, styles = '') =>
  odfXml(
    'office:document-content',
    `<office:automatic-styles>${styles}</office:automatic-styles><office:body><office:${kind}>${body}</office:${kind}></office:body>`,
  )

/**
 * Builds an OpenDocument file. If the file embeds another document in its `Object 1` folder, `objectKind` is that
 * document's type, such as 'text'.
 */
export function buildOdfFile(kind: string, body: string, {styles = '', parts = {} as Parts, objectKind = 'text'} = {}) {
  const mediaType = (name: string) => `application/vnd.oasis.opendocument.${name}`
  const entry = (path: string, type = '') =>
    `<manifest:file-entry manifest:full-path="${path}" manifest:media-type="${type}"/>`
  const content = {'content.xml': buildOdfContentXml(kind, body, styles), 'Pictures/own.png': embeddedPicture, ...parts}
  const entries = [
    entry('/', mediaType(kind)),
    entry('Object 1/', mediaType(objectKind)),
    ...Object.keys(content).map((path) => entry(path)),
  ]
  const all = {
    mimetype: mediaType(kind),
    'META-INF/manifest.xml': odfXml('manifest:manifest', entries.join('')),
    ...content,
  }
  return zipParts(new Map(Object.entries(all).map(([name, part]) => [name, Buffer.from(part)])))
}

export const odfFrame = (content: string) =>
  `<draw:frame text:anchor-type="as-char" svg:width="6cm" svg:height="6cm">${content}</draw:frame>`
export const odfImage = (address: string) => odfFrame(`<draw:image xlink:href="${address}"/>`)
export const odfParagraph = (content = '') => `<text:p text:style-name="P">Own words${content}</text:p>`
export const odfSheet = (shapes: string, cellAttributes = '') =>
  `<table:table table:name="a"><table:shapes>${shapes}</table:shapes><table:table-row><table:table-cell ${cellAttributes}>${odfParagraph()}</table:table-cell></table:table-row></table:table>`
export const svgWithLinkedImage = (address: string) =>
  `<svg xmlns="http://www.w3.org/2000/svg" ${xlink} width="99" height="99"><image width="99" height="99" xlink:href="${address}"/></svg>`

const background = (address: string) =>
  `<style:style style:name="P" style:family="paragraph"><style:paragraph-properties><style:background-image xlink:href="${address}"/></style:paragraph-properties></style:style>`
export const buildOdtWithLinkedBackground = (address: string) =>
  buildOdfFile('text', odfParagraph(), {styles: background(address)})
export const buildOdtWithPicture = (picture: string | Buffer) =>
  buildOdfFile('text', odfParagraph(odfImage('Pictures/other.png')), {parts: {'Pictures/other.png': picture}})

/** Replaces or adds parts of a zip file. */
export async function editZipParts(file: Buffer, edits: Record<string, (text: string) => string | Buffer>) {
  const parts = await unzipParts(file)
  for (const [name, edit] of Object.entries(edits)) parts.set(name, Buffer.from(edit(String(parts.get(name) ?? ''))))
  return zipParts(parts)
}

export const buildWordFileWithPicture = (data: Buffer = embeddedPicture) =>
  buildTestWordFile(
    new Paragraph({
      children: [new TextRun('Own words'), new ImageRun({type: 'png', data, transformation: {width: 99, height: 99}})],
    }),
  )

/**
 * Returns a function that adds a relationship with the id `added` to the XML of an Office `.rels` file. If the XML is
 * empty, the function creates the root element too.
 */
export const createOfficeRelationshipAdder =
  (type: string, target: string, mode = 'External') =>
  (xml: string) =>
    (
      xml || '<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships"></Relationships>'
    ).replace(
      '</Relationships>',
      `<Relationship Id="added" Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/${type}" Target="${target}" TargetMode="${mode}"/>$&`,
    )

export function buildOleCompoundFile(streams: Record<string, Buffer>): Buffer {
  const container = CFB.utils.cfb_new()
  for (const [name, stream] of Object.entries(streams)) CFB.utils.cfb_add(container, name, stream)
  return CFB.write(container, {type: 'buffer'})
}

/**
 * Builds office files that each link to the picture at `address` in a different way. The keys are file names that say
 * where the link is.
 */
export async function filesWithLinkedPicture(address: string): Promise<Record<string, Buffer>> {
  const svg = Buffer.from(svgWithLinkedImage(address))
  const content = buildOdfContentXml('text', odfParagraph(), background(address))
  const linkedWord = async (type: string) =>
    editZipParts(await buildWordFileWithPicture(), {
      'word/document.xml': (xml) => xml.replace(/r:embed="[^"]*"/, ' r:link="added"'),
      'word/_rels/document.xml.rels': createOfficeRelationshipAdder(type, address),
    })
  return {
    'background.odt': await buildOdtWithLinkedBackground(address),
    'utf-16.odt': await buildOdfFile('text', '', {parts: {'content.xml': Buffer.from(`\ufeff${content}`, 'utf16le')}}),
    'bullet.odt': await buildOdfFile(
      'text',
      `<text:list text:style-name="L"><text:list-item>${odfParagraph()}</text:list-item></text:list>`,
      {
        styles: `<text:list-style style:name="L"><text:list-level-style-image text:level="1" xlink:href="${address}"/></text:list-style>`,
      },
    ),
    'embedded-document.odt': await buildOdfFile(
      'text',
      odfParagraph(odfFrame('<draw:object xlink:href="./Object 1"/>')),
      {
        parts: {'Object 1/content.xml': content},
      },
    ),
    'svg.odt': await buildOdtWithPicture(svg),
    'compressed-svg.odt': await buildOdtWithPicture(gzipSync(svg)),
    'svg-in-svg.odt': await buildOdtWithPicture(
      svgWithLinkedImage(`data:image/svg+xml;base64,${svg.toString('base64')}`),
    ),
    'inline-svg.odt': await buildOdfFile(
      'text',
      odfParagraph(
        odfFrame(`<draw:image><office:binary-data>${svg.toString('base64')}</office:binary-data></draw:image>`),
      ),
    ),
    'picture.ods': await buildOdfFile('spreadsheet', odfSheet(odfImage(address))),
    'picture.docx': await linkedWord('image'),
    'hyperlink-as-picture.docx': await linkedWord('hyperlink'),
    'svg.docx': await buildWordFileWithPicture(svg),
  }
}
