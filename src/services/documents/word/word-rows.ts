// Writes the rows of data tables one at a time. The `docx` library holds a whole document in memory, which takes 250 kB
// for a row of ten cells, so it gets a marker in place of the rows.
import {buffer} from 'node:stream/consumers'
import {Document, type IContext, type IXmlableObject, type TableRow, XmlComponent} from 'docx'
import {streamZip, unzipParts} from '#lib/zip'
import {escapeDocumentHtmlText} from '../sheet-html.ts'

type RowBuilder = () => TableRow

export class DocumentWithDeferredRows extends Document {
  /** The rows of each marker, by the marker's number. */
  readonly deferredRows: RowBuilder[][] = []
}

/** The marker that stands for the rows of a table. They cannot hold pictures or automatically numbered lists. */
export class DeferredRows extends XmlComponent {
  readonly rows: RowBuilder[]

  constructor(rows: RowBuilder[]) {
    super('deferred-rows')
    this.rows = rows
  }

  override prepForXml({file}: IContext): IXmlableObject {
    return {'deferred-rows': [(file as DocumentWithDeferredRows).deferredRows.push(this.rows) - 1]}
  }
}

const marker = /<deferred-rows>(\d+)<\/deferred-rows>/

const escapeXml = (value: unknown): string => escapeDocumentHtmlText(String(value))

/** Writes an element as the library prepares it: `{name: content}`, with the attributes in a child named `_attr`. */
function serialiseElement(element: IXmlableObject): string {
  const [name = ''] = Object.keys(element)
  let attributes = ''
  let content = ''
  for (const child of [element[name]].flat())
    if (typeof child !== 'object') content += escapeXml(child)
    else if (child._attr) for (const key in child._attr) attributes += ` ${key}="${escapeXml(child._attr[key])}"`
    else if (Object.keys(child).length > 0) content += serialiseElement(child)
  return content ? `<${name}${attributes}>${content}</${name}>` : `<${name}${attributes}/>`
}

function* replaceMarkers(xml: string, file: DocumentWithDeferredRows): Generator<string> {
  for (const [at, piece] of xml.split(marker).entries()) {
    if (at % 2 === 0) yield piece
    else
      for (const buildRow of file.deferredRows[Number(piece)] ?? []) {
        const row = buildRow().prepForXml({file, viewWrapper: file.Document, stack: []})
        if (row) yield* replaceMarkers(serialiseElement(row), file)
      }
  }
}

/** Returns the packed Word file with its deferred rows written in place of their markers. */
export async function writeDeferredRows(packed: Buffer, file: DocumentWithDeferredRows): Promise<Buffer> {
  if (file.deferredRows.length === 0) return packed
  async function* withRows(xml: Buffer) {
    for (const piece of replaceMarkers(xml.toString(), file)) yield Buffer.from(piece)
  }
  const parts = [...(await unzipParts(packed))].map(([name, content]) => ({
    name,
    content: name === 'word/document.xml' ? withRows(content) : content,
  }))
  return buffer(streamZip(parts))
}
