// Finds what is hidden in the text, the slides and the drawings of Microsoft Office files.
import {isXmlTrue} from '#lib/sheets/parse'
import {type ColourStyle, unknownColour} from './colours.ts'
import type {Findings} from './findings.ts'
import {markSlideColours, markWordColours} from './office-colours.ts'
import {findAncestor, inspectCrop, readAttribute, walkXml, type XmlElement, type XmlRules} from './parts.ts'

export const hasFlag = (element: XmlElement, name: string): boolean => isXmlTrue(readAttribute(element, name) ?? null)

/** Whether one of Word's switches, such as `vanish`, is on. It is unless its value says otherwise. */
export const isOn = (element: XmlElement) => isXmlTrue(readAttribute(element, 'val') ?? 'on')

/** Lists the ids of the Word styles that hide their text, directly or through the style on which they are based. */
export function listHiddenWordStyles(xml: string): Set<string | undefined> {
  const hides = new Map<string | undefined, boolean>()
  const derived = new Map<string | undefined, (string | undefined)[]>()
  walkXml(xml, {
    open(element) {
      const style = findAncestor(element, 'style')
      const id = readAttribute(style, 'styleId')
      if (element.name === 'basedOn') derived.getOrInsert(readAttribute(element, 'val'), []).push(id)
      if (element.name !== 'vanish') return
      hides.set(id, isOn(element))
      // `undefined` stands for text without a style.
      if (style && hasFlag(style, 'default')) hides.set(undefined, isOn(element))
    },
  })
  const hidden = new Set(hides.keys().filter((id) => hides.get(id)))
  for (const id of hidden) for (const child of derived.get(id) ?? []) if (!hides.has(child)) hidden.add(child)
  return hidden
}

const trackedChanges = /^(ins|del|moveFrom|moveTo|cell(Ins|Del|Merge)|(\w+Pr(Ex)?|numbering)Change)$/
const hiddenText = {cause: 'hiddenText'} as const

export function markHiddenText(element: XmlElement, hiddenStyles: ReadonlySet<string | undefined>): void {
  const {name, parent} = element
  const owner = parent?.parent
  if (name === 'body' && hiddenStyles.has(undefined)) element.hides = hiddenText
  // Within the properties of a paragraph, `rPr` describes only the paragraph mark.
  if (!owner || owner.name === 'pPr') return
  if (name === 'vanish') owner.hides = isOn(element) && hiddenText
  if (/^(r|p|tbl)Style$/.test(name) && hiddenStyles.has(readAttribute(element, 'val'))) owner.hides = hiddenText
}

function markHiddenShape(element: XmlElement): void {
  const {name, parent} = element
  const shape = name === 'docPr' ? parent : name === 'cNvPr' ? parent?.parent : undefined
  if (shape && hasFlag(element, 'hidden'))
    shape.hides = {cause: 'hiddenObjects', place: readAttribute(element, 'name') ?? ''}
  // Excel marks the drawing of a checkbox or a button as hidden, and shows the control instead.
  const control = name === 'compatExt' && findAncestor(element, 'sp')
  if (control) control.hides = false
}

/** Reads the shares that are cut off a picture's sides. Their unit is a thousandth of a percent, or 1/65,536 with `f`. */
function readCrop(element: XmlElement): number[] {
  const isLegacy = element.name === 'imagedata'
  return (isLegacy ? ['cropleft', 'croptop', 'cropright', 'cropbottom'] : ['l', 't', 'r', 'b']).map((side) => {
    const value = readAttribute(element, side) ?? ''
    return (
      Number.parseFloat(value) / (value.endsWith('%') ? 100 : value.endsWith('f') ? 65_536 : isLegacy ? 1 : 100_000)
    )
  })
}

type Look = {
  hiddenStyles: ReadonlySet<string | undefined>
  colourStyles: ReadonlyMap<string | undefined, ColourStyle>
  isOnBackdrop: boolean
}

/** Returns the rules for a part, given the type of its relationship. */
export function createDocumentRules(findings: Findings, type: string, look: Look): XmlRules {
  let shapeName: string | undefined
  return {
    open(element) {
      const {name} = element
      if (trackedChanges.test(name) && readAttribute(element, 'id') !== undefined) findings.refuse('trackedChanges')
      if (name === 'sld' && !isXmlTrue(readAttribute(element, 'show') ?? '1')) findings.refuse('hiddenSlides')
      markHiddenText(element, look.hiddenStyles)
      if (!element.parent && look.isOnBackdrop) element.colours = {fill: unknownColour}
      if (type === 'slide') markSlideColours(element)
      else if (/^(officeDocument|header|footer|(foot|end)notes)$/.test(type))
        markWordColours(element, look.colourStyles)
      // Templates keep spare shapes and cropped ornaments on their masters.
      if (/^(slide(Layout|Master)|theme)$/.test(type)) return
      markHiddenShape(element)
      if (name === 'cNvPr') shapeName = readAttribute(element, 'name')
      if (name === 'srcRect') inspectCrop(readCrop(element), shapeName, findings)
      if (name === 'imagedata') inspectCrop(readCrop(element), readAttribute(element, 'title'), findings)
    },
  }
}
