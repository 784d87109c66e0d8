// Copies an OpenDocument text or spreadsheet for the public. The copy holds only the content, its styles and what they
// refer to, so properties, thumbnails, macros and earlier versions stay behind.
import {posix} from 'node:path'
import {columnName} from '#lib/sheets'
import {unzipParts, zipParts} from '#lib/zip'
import type {Findings, PublicationObstacle} from './findings.ts'
import {createLookRule} from './open-document-look.ts'
import {
  blankLocalPaths,
  copyPicture,
  createElementRemover,
  findAncestor,
  inspectXml,
  readAttribute,
  readXmlPart,
  walkXml,
  type XmlElement,
  type XmlRules,
} from './parts.ts'

const refusedElements: Record<string, PublicationObstacle> = {
  annotation: 'comments',
  'change-info': 'trackedChanges',
  'hidden-text': 'hiddenText',
  'hidden-paragraph': 'hiddenText',
  'conditional-text': 'hiddenText',
  'table-source': 'externalData',
  'dde-link': 'externalData',
  'object-ole': 'embeddedFiles',
  plugin: 'embeddedFiles',
  applet: 'embeddedFiles',
  'binary-data': 'embeddedFiles',
}

/** Reads the properties that make a style hide its content. A row or column of no size shows nothing either. */
function findHidingCause(properties: XmlElement): PublicationObstacle | null {
  const read = (name: string) => readAttribute(properties, name) ?? ''
  const isZero = (name: string) => /^0(\.0\d*)?[cm]m$|^0(\.00\d*)?(in|pt)$/.test(read(name))
  if (properties.name === 'table-properties' && read('display') === 'false') return 'hiddenSheets'
  if (properties.name === 'text-properties' && /none|condition/.test(read('display'))) return 'hiddenText'
  if (read('cell-protect') === 'hidden-and-protected') return 'hiddenCells'
  if (isZero('row-height') && read('use-optimal-row-height') !== 'true') return 'hiddenRows'
  return isZero('column-width') ? 'hiddenColumns' : null
}

type HiddenStyles = ReadonlyMap<string | undefined, PublicationObstacle>

/** Lists the styles that hide their content, directly or through their parent style. */
function listHiddenStyles(parts: readonly string[]): HiddenStyles {
  const hidden = new Map<string | undefined, PublicationObstacle>()
  const derived = new Map<string | undefined, (string | undefined)[]>()
  function open(element: XmlElement): void {
    const parentStyle = element.name === 'style' && readAttribute(element, 'parent-style-name')
    if (parentStyle) derived.getOrInsert(parentStyle, []).push(readAttribute(element, 'name'))
    const cause = element.parent?.name === 'style' && findHidingCause(element)
    if (cause) hidden.set(readAttribute(element.parent, 'name'), cause)
  }
  for (const xml of parts) walkXml(xml.replace(/<(\w+:body)>.*<\/\1>/s, ''), {open})
  for (const [name, cause] of hidden) for (const child of derived.get(name) ?? []) hidden.getOrInsert(child, cause)
  return hidden
}

/** Follows the position in a sheet, marks the cells that are hidden, and returns the default style of a cell. */
function createCellMarker(styles: HiddenStyles): (element: XmlElement) => string | undefined {
  let columns: {end: number; cause: PublicationObstacle | undefined; style: string | undefined}[] = []
  let column = 0
  let row = 0
  return (element) => {
    const {name, parent} = element
    const count = (lines: string) => Number(readAttribute(element, `number-${lines}-repeated`) ?? 1)
    const causeOf = (line: XmlElement, cause: PublicationObstacle) =>
      /collapse|filter/.test(readAttribute(line, 'visibility') ?? '')
        ? cause
        : styles.get(readAttribute(line, 'style-name'))
    if (name === 'table') [columns, row] = [[], 0]
    if (name === 'table-row') [column, row] = [0, row + count('rows')]
    if (name === 'table-column') {
      const style = readAttribute(element, 'default-cell-style-name')
      const cause = causeOf(element, 'hiddenColumns') ?? styles.get(style)
      columns.push({end: (columns.at(-1)?.end ?? 0) + count('columns'), cause, style})
    }
    if (!name.endsWith('table-cell') || !parent) return undefined
    const first = column
    column += count('columns')
    const cause =
      causeOf(parent, 'hiddenRows') ??
      columns.find(({end, cause}, at) => cause && end > first && (columns[at - 1]?.end ?? 0) < column)?.cause ??
      (name === 'covered-table-cell' ? 'hiddenCells' : styles.get(readAttribute(element, 'style-name')))
    if (cause)
      element.hides = {
        cause,
        place: `${readAttribute(findAncestor(element, 'table'), 'name')}!${columnName(first)}${row}`,
      }
    return readAttribute(parent, 'default-cell-style-name') ?? columns.find(({end}) => end > first)?.style
  }
}

function createRules(findings: Findings, styles: HiddenStyles, markLook?: ReturnType<typeof createLookRule>): XmlRules {
  const markCell = createCellMarker(styles)
  let cellText = ''
  return {
    open(element) {
      const read = (name: string) => readAttribute(element, name)
      if (Object.hasOwn(refusedElements, element.name)) findings.refuse(refusedElements[element.name] ?? 'unreadable')
      const cause = styles.get(read('style-name'))
      if (cause === 'hiddenSheets') findings.refuse(cause, read('name'))
      if (cause === 'hiddenText' || (element.name === 'section' && /none|condition/.test(read('display') ?? '')))
        element.hides = {cause: 'hiddenText'}
      if (/^(none|printer)$/.test(/\sdraw:display="(\w+)/.exec(element.attributes)?.[1] ?? ''))
        element.hides = {cause: 'hiddenObjects', place: read('name') ?? ''}
      if (element.name.endsWith('table-cell')) cellText = ''
      const defaultStyle = markCell(element)
      markLook?.(element, read('style-name') ?? defaultStyle)
    },
    text(text) {
      cellText += text
      return text
    },
    close(element) {
      if (!element.name.endsWith('table-cell')) return
      // The text of a cell lacks its value if the number format shows nothing, or only a literal.
      const string = readAttribute(element, 'string-value')?.replace(/\s/g, '') ?? ''
      const value = Number(readAttribute(element, 'value'))
      // LibreOffice saves Excel's TRUE as the number 1.
      const lacksNumber = value && !(value === 1 && cellText.trim()) && !/\p{N}/u.test(cellText)
      if (!lacksNumber && cellText.replace(/\s/g, '').includes(string)) return
      const {cause = 'hiddenCells', place = readAttribute(findAncestor(element, 'table'), 'name')} = element.hides || {}
      findings.refuse(cause, place)
    },
  }
}

const removeMetadata = createElementRemover('metadata|scripts')
/** Matches the settings that can name a printer, a database or a person. The others decide the layout. */
const textSetting = /<(\w+:config-item)\s[^<>]*type="(?:string|base64Binary)"[^<>]*?(?:\/>|>[^<]*<\/\1>)/g
const manifestName = 'META-INF/manifest.xml'

/** Lists the parts of the document and of its charts and equations, with everything that they refer to. */
function collectUsedParts(parts: ReadonlyMap<string, Buffer>, findings: Findings): Map<string, string | null> {
  const used = new Map<string, string | null>()
  const folders = new Set([''])
  for (const folder of folders) {
    const names = new Set(['content.xml', 'styles.xml'].map((name) => posix.join(folder, name)))
    for (const name of names) {
      const part = parts.get(name)
      if (!part) continue
      const xml = readXmlPart(part)
      used.set(name, xml && blankLocalPaths(removeMetadata(xml)))
      for (const [, address = ''] of xml?.matchAll(/:href=["']([^"']+)/g) ?? []) {
        const path = posix.join(folder, address).replace(/\/$/, '')
        const content = parts.get(`${path}/content.xml`)
        if (!content) names.add(path)
        else if (/:body>\s*<\w+:chart>|<(\w+:)?math\s/.test(String(content))) folders.add(path)
        else findings.refuse('embeddedFiles')
      }
    }
  }
  return used
}

export async function copyOpenDocument(file: Buffer, findings: Findings): Promise<Buffer> {
  const parts = await unzipParts(file)
  const used = collectUsedParts(parts, findings)
  if (!used.get('content.xml')) throw new Error('encrypted or damaged')
  const xmlParts = [used.get('styles.xml') ?? '', used.get('content.xml') ?? '']
  const styles = listHiddenStyles(xmlParts)
  const markLook = createLookRule(xmlParts, parts, findings)
  const copy = new Map([['mimetype', parts.get('mimetype') ?? Buffer.of()]])
  for (const [name, xml] of used) {
    const part = parts.get(name) ?? Buffer.of()
    // A chart has styles of its own, with the same names.
    const rules = name.includes('/') ? createRules(findings, new Map()) : createRules(findings, styles, markLook)
    if (xml !== null) inspectXml(xml, findings, rules)
    copy.set(
      name,
      xml !== null ? Buffer.from(xml) : name.startsWith('Fonts/') ? part : copyPicture(name, part, findings),
    )
  }
  const settings = parts.get('settings.xml')
  if (settings) copy.set('settings.xml', Buffer.from(String(settings).replace(textSetting, '')))
  const manifest = String(parts.get(manifestName) ?? '').replace(
    /<(\w+:file-entry)\s[^<>]*?full-path="([^"]*)"[^<>]*?(?:\/>|>.*?<\/\1>)/gs,
    (entry, _, path: string) => (path === '/' || copy.has(path) || copy.has(`${path}content.xml`) ? entry : ''),
  )
  return zipParts(copy.set(manifestName, Buffer.from(manifest)))
}
