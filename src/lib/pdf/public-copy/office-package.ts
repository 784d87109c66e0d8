// Copies a Word, Excel or PowerPoint file for the public. The copy holds only the parts that the document uses and that
// can be inspected, so properties, thumbnails, speaker notes and whatever else a program has added stay behind.
import {posix} from 'node:path'
import {unzipParts, zipParts} from '#lib/zip'
import type {Findings, PublicationObstacle} from './findings.ts'
import {hasBackdrop, listWordColourStyles} from './office-colours.ts'
import {createDocumentRules, listHiddenWordStyles} from './office-rules.ts'
import {
  blankLocalPaths,
  copyPicture,
  createElementRemover,
  inspectXml,
  readAttribute,
  readXmlPart,
  walkXml,
} from './parts.ts'
import {WorkbookInspection} from './workbook.ts'

/** The types of relationship whose part is needed although no element names it. */
const implicitTypes =
  /^(officeDocument|styles|settings|webSettings|fontTable|numbering|theme(Override)?|(foot|end)notes|sharedStrings|calcChain|sheetMetadata|slide(Layout|Master)|presProps|tableStyles|chart(Color)?Style|diagramDrawing|rd[A-Z]\w+|rich\w+|FeaturePropertyBag)$/

/** The types of relationship that prevent publication even if no element names them. */
const refusedTypes: [RegExp, PublicationObstacle][] = [
  [/^pivot/, 'pivotTables'],
  [/^(connections|queryTable|externalLink|powerPivotData)$/, 'externalData'],
  [/^revisionHeaders$/, 'trackedChanges'],
]
const embeddedTypes = /^(oleObject|package|aFChunk|control|audio|video|media)$/

/**
 * Removes the elements that name people, computers and data sources, or that keep earlier content. A chart loses its
 * workbook and is drawn from the values in the chart itself.
 */
const removeMetadata = createElementRemover(
  [
    'attachedTemplate|mailMerge|docVars|rsids|dataBinding|permStart|permEnd',
    'absPath|revisionPtr|fileSharing|customProperties|scenarios|custDataLst|modifyVerifier',
    'externalData|filtered\\w+(?:Series|Title)|imgProps|(?:sheets|slides)CustomData|metadata(?=>|\\s+id=)',
  ].join('|'),
)

const cleanXml = (xml: string): string =>
  blankLocalPaths(removeMetadata(xml))
    .replace(/<(\w+:)?ext\s+(?:xmlns:\w+="[^"]*"\s+)*uri=[^<>]*><\/\1ext>/g, '')
    .replace(/<mc:AlternateContent[^<>]*><mc:Choice[^<>]*><\/mc:Choice><\/mc:AlternateContent>/g, '')
    // Printer settings name the printer, and `gfxdata` is a zipped second copy of a shape.
    .replace(/(<(?:\w+:)?pageSetup\b[^<>]*?)\s\w+:id="[^"]*"/g, '$1')
    .replace(/\s\w+:gfxdata="[^"]*"/g, '')

type Relationship = {id: string; type: string; part: string | null; xml: string}

const relationshipsName = (part: string) => posix.join(posix.dirname(part), '_rels', `${posix.basename(part)}.rels`)

/** Lists the relationships of the part `source`. An empty `source` means the package. External ones have no `part`. */
function listRelationships(parts: ReadonlyMap<string, Buffer>, source: string): Relationship[] {
  const relationships: Relationship[] = []
  walkXml(readXmlPart(parts.get(relationshipsName(source)) ?? Buffer.of()) ?? '', {
    open(element) {
      if (element.name !== 'Relationship') return
      const read = (name: string) => readAttribute(element, name) ?? ''
      const target = read('Target')
      const path = posix.resolve('/', posix.dirname(source), target).slice(1)
      const isExternal = read('TargetMode') === 'External' || target.startsWith('#')
      const part = isExternal ? null : parts.has(path) ? path : findPart(parts, path)
      // The path of another file names the author's folders.
      const isPath = isExternal && !/^(https?:|mailto:|tel:|#)/i.test(target)
      const attributes = isPath
        ? element.attributes.replace(/Target=("[^"]*"|'[^']*')/, 'Target="about:blank"')
        : element.attributes
      relationships.push({
        id: read('Id'),
        type: posix.basename(read('Type')),
        part,
        xml: `<Relationship${attributes}/>`,
      })
    },
  })
  return relationships
}

/** Finds a part whose name is written with escapes or in another case. Returns `path` if there is none. */
const findPart = (parts: ReadonlyMap<string, Buffer>, path: string): string =>
  parts.keys().find((name) => name.toLowerCase() === decodeURI(path).toLowerCase()) ?? path

/** A part of the copy. `id` is that of the first relationship that leads to it. */
type UsedPart = {id: string; type: string; xml: string | null}

/** Follows the relationships from the package's root. Returns the parts in use, and their relationships as XML. */
function collectUsedParts(parts: ReadonlyMap<string, Buffer>, findings: Findings) {
  const used = new Map<string, UsedPart>([['', {id: '', type: '', xml: ''}]])
  const relationships = new Map<string, string>()
  const read = (name: string) => readXmlPart(parts.get(name) ?? Buffer.of())
  for (const [source, {xml}] of used) {
    const named = new Set(
      xml?.matchAll(/:(?:id|embed|link|pict|href|relid|dm|lo|qs|cs|blip)\s*=\s*["']([^"']+)/g).map(([, id]) => id),
    )
    const remaining = listRelationships(parts, source).filter(({id, type, part}) => {
      const cause = refusedTypes.find(([types]) => types.test(type))?.[1]
      if (cause) findings.refuse(cause)
      // Many programs write the part for comments into every file.
      if (/comments?$/i.test(type) && /<(\w+:)?(comment|threadedComment|cm)\s/.test(read(part ?? '') ?? ''))
        findings.refuse('comments')
      if (cause || !(implicitTypes.test(type) || named.has(id))) return false
      if (part === null || !parts.has(part)) return true
      if (embeddedTypes.test(type)) findings.refuse('embeddedFiles')
      else if (!used.has(part)) {
        const content = type === 'font' ? null : read(part)
        used.set(part, {id, type, xml: content && cleanXml(content)})
      }
      return true
    })
    if (remaining.length > 0) relationships.set(relationshipsName(source), remaining.map(({xml}) => xml).join(''))
  }
  used.delete('')
  return {used, relationships}
}

const contentTypesName = '[Content_Types].xml'
const relationshipsStart = `<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships">`

export async function copyOfficeFile(file: Buffer, findings: Findings): Promise<Buffer> {
  const parts = await unzipParts(file)
  const {used, relationships} = collectUsedParts(parts, findings)
  const xmlOf = (wanted: string) => used.values().find(({type}) => type === wanted)?.xml ?? ''
  if (xmlOf('officeDocument') === '') throw new Error('no document')
  const workbook = new WorkbookInspection(findings, [...used.values()])
  const hiddenStyles = listHiddenWordStyles(xmlOf('styles'))
  const colourStyles = listWordColourStyles(xmlOf('styles'))
  const hasSharedBackdrop = used.values().some(({type, xml}) => type !== 'slide' && hasBackdrop(type, xml ?? ''))
  for (const {id, type, xml} of used.values()) if (type === 'worksheet') workbook.inspectSheet(id, xml ?? '')
  const copy = new Map<string, Buffer>([[contentTypesName, Buffer.of()]])
  for (const [name, xml] of relationships) {
    findings.search(xml)
    copy.set(name, Buffer.from(`${relationshipsStart}${xml}</Relationships>`))
  }
  for (const [name, {type, xml: original}] of used) {
    const xml = type === 'sharedStrings' ? workbook.removeUnusedStrings(original ?? '') : original
    const part = parts.get(name) ?? Buffer.of()
    if (xml !== null && type !== 'worksheet') {
      const isOnBackdrop = hasSharedBackdrop || hasBackdrop(type, xml)
      inspectXml(xml, findings, createDocumentRules(findings, type, {hiddenStyles, colourStyles, isOnBackdrop}))
    }
    if (xml !== null) copy.set(name, Buffer.from(xml))
    else copy.set(name, type === 'font' ? part : copyPicture(name, part, findings))
  }
  const contentTypes = (readXmlPart(parts.get(contentTypesName) ?? Buffer.of()) ?? '').replace(
    /<Override\s[^<>]*?PartName=["']\/([^"']*)[^<>]*>(?:<\/Override>)?/g,
    (override, name: string) => (copy.has(name) || copy.has(findPart(copy, name)) ? override : ''),
  )
  return zipParts(copy.set(contentTypesName, Buffer.from(contentTypes)))
}
