// Finds the parts of a workbook: the worksheets, the shared texts and the styles.
import {posix} from 'node:path'
import {Refusal} from '#lib'
import {isXmlTrue, readXmlAttribute, scanXml, type XmlSink} from './xml.ts'
import type {ZipParts} from './zip-parts.ts'

export type WorkbookParts = {
  sheets: {name: string; part: string; hidden: boolean}[]
  sharedStrings: string | null
  styles: string | null
  /** Days are counted from 1904, as older Apple computers did. */
  from1904: boolean
}

type Relation = {id: string; type: string; target: string}

/**
 * Locates the worksheets, shared strings and styles inside an .xlsx archive, by following its relationship files.
 * @throws Refusal invalid if the archive contains no workbook
 */
export async function findWorkbookParts(parts: ZipParts): Promise<WorkbookParts> {
  const workbook = (await readRelations(parts, '')).find((relation) => relation.type === 'officeDocument')?.target
  if (!workbook || !parts.has(workbook)) throw notAWorkbook()
  const relations = await readRelations(parts, workbook)
  const {sheets, from1904, isWorkbook} = await readWorkbook(parts.read(workbook))
  if (!isWorkbook) throw notAWorkbook()
  const target = (type: string) => {
    const part = relations.find((relation) => relation.type === type)?.target
    return part && parts.has(part) ? part : null
  }
  const byId = new Map(relations.map((relation) => [relation.id, relation]))
  const worksheets = sheets.flatMap(({name, id, hidden}) => {
    const relation = byId.get(id)
    return relation?.type === 'worksheet' ? [{name, hidden, part: relation.target}] : []
  })
  return {sheets: worksheets, sharedStrings: target('sharedStrings'), styles: target('styles'), from1904}
}

const notAWorkbook = () => new Refusal('invalid', {key: 'sheet.otherZip'})

/**
 * Reads the relationships (`.rels`) of a file inside the workbook's zip archive, or of the archive itself for `''`.
 * Each target is returned as a full path in the archive, and each type URI is shortened to its last segment.
 */
async function readRelations(parts: ZipParts, of: string): Promise<Relation[]> {
  const folder = of.slice(0, of.lastIndexOf('/') + 1)
  const part = `${folder}_rels/${of.slice(folder.length)}.rels`
  if (!parts.has(part)) return []
  const relations: Relation[] = []
  await scanXml(parts.read(part), {
    open(name, attributes) {
      if (name !== 'Relationship') return
      const type = readXmlAttribute(attributes, 'Type') ?? ''
      const target = resolve(folder, readXmlAttribute(attributes, 'Target') ?? '')
      relations.push({
        id: readXmlAttribute(attributes, 'Id') ?? '',
        type: type.slice(type.lastIndexOf('/') + 1),
        target,
      })
    },
    close() {},
    text() {},
  })
  return relations
}

/**
 * Resolves a relationship's target to a path in the zip archive. A target with a leading slash is relative to the
 * archive's root, and any other target to the folder of the referring file.
 */
const resolve = (folder: string, target: string): string =>
  posix.resolve('/', folder, target.replaceAll('\\', '/')).slice(1)

type SheetEntry = {name: string; id: string; hidden: boolean}

async function readWorkbook(pieces: AsyncIterable<Uint8Array>) {
  const sheets: SheetEntry[] = []
  let from1904 = false
  let isWorkbook = false
  const sink: XmlSink = {
    open(name, attributes) {
      if (name === 'workbook') isWorkbook = true
      if (name === 'workbookPr') from1904 = isXmlTrue(readXmlAttribute(attributes, 'date1904'))
      if (name === 'sheet') sheets.push(parseSheetEntry(attributes))
    },
    close() {},
    text() {},
  }
  await scanXml(pieces, sink)
  return {sheets, from1904, isWorkbook}
}

const parseSheetEntry = (attributes: string): SheetEntry => ({
  name: readXmlAttribute(attributes, 'name') ?? '',
  id: readXmlAttribute(attributes, /\s(\S+:id)\s*=/.exec(attributes)?.[1] ?? 'r:id') ?? '',
  hidden: (readXmlAttribute(attributes, 'state') ?? 'visible') !== 'visible',
})
