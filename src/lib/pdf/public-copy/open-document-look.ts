// Reads from the styles of an OpenDocument file how its text is coloured and how its pictures are cropped.
import {type ColourStyle, type Colours, resolveColours, shapeColours, unknownColour} from './colours.ts'
import type {Findings} from './findings.ts'
import {addColours, inspectCrop, readAttribute, walkXml, type XmlElement} from './parts.ts'

function readColours(properties: XmlElement): Colours {
  const read = (name: string) => readAttribute(properties, name) ?? ''
  const background = /^#(\w+)/.exec(read('background-color'))?.[1]
  if (properties.name === 'text-properties') {
    const isAutomatic = read('use-window-font-color') === 'true'
    return {
      ...((isAutomatic || read('color')) && {text: isAutomatic ? '' : read('color').slice(1)}),
      ...(read('background-color') && {highlight: background}),
    }
  }
  if (background) return {fill: background}
  if (read('fill') === 'solid') return {fill: read('fill-color').slice(1) || unknownColour}
  // `map` is a conditional format.
  return properties.name === 'map' || /gradient|bitmap|hatch/.test(read('fill')) ? {fill: unknownColour} : {}
}

const unitsPerInch: Record<string, number> = {in: 1, cm: 2.54, mm: 25.4, pt: 72, pc: 6}
const toInches = (length = '') => Number.parseFloat(length) / (unitsPerInch[length.slice(-2)] ?? 96) || 0

/** Returns the width and height of a PNG or JPEG picture in inches, at its own resolution. */
function measurePicture(picture: Buffer): number[] | null {
  if (picture.toString('latin1', 1, 4) === 'PNG') {
    const at = picture.subarray(0, picture.indexOf('IDAT')).indexOf('pHYs')
    const dpi = (at > 0 && picture[at + 12] === 1 && picture.readUInt32BE(at + 4) * 0.0254) || 96
    return [picture.readUInt32BE(16) / dpi, picture.readUInt32BE(20) / dpi]
  }
  const unit = picture.toString('latin1', 6, 10) === 'JFIF' ? picture[13] : 0
  const dpi = (unit && picture.readUInt16BE(14) * (unit === 2 ? 2.54 : 1)) || 96
  for (let at = 2; picture[at] === 0xff && at + 9 < picture.length; at += 2 + picture.readUInt16BE(at + 2))
    if ([0xc0, 0xc1, 0xc2].includes(picture[at + 1] ?? 0))
      return [picture.readUInt16BE(at + 7) / dpi, picture.readUInt16BE(at + 5) / dpi]
  return null
}

const backdrop =
  /run-through="background"|<\w+:background-image\s[^<>]*href|<\w+:page-layout-properties\s[^<>]*(background-color="#(?!ffffff)|:fill="(?!none))/

/** Returns a rule that marks the colours of an element with the style `styleName`, and refuses a cropped picture. */
export function createLookRule(xmlParts: readonly string[], parts: ReadonlyMap<string, Buffer>, findings: Findings) {
  const styles = new Map<string | undefined, ColourStyle & {clip?: string | undefined}>()
  function open(element: XmlElement): void {
    const {parent} = element
    if (element.name === 'style')
      styles.set(readAttribute(element, 'name'), {parent: readAttribute(element, 'parent-style-name'), colours: {}})
    const style = parent?.name === 'style' && styles.get(readAttribute(parent, 'name'))
    if (!style) return
    Object.assign(style.colours, readColours(element))
    style.clip ??= readAttribute(element, 'clip')
  }
  for (const xml of xmlParts) walkXml(xml.replace(/<(\w+:body)>.*<\/\1>/s, ''), {open})
  const paper = xmlParts.some((xml) => backdrop.test(xml)) ? {fill: unknownColour} : null
  return (element: XmlElement, styleName: string | undefined): void => {
    const {name, parent} = element
    if (!parent || name === 'note-body') element.colours = {...paper}
    if (/\s(draw:style-name|svg:width)=/.test(element.attributes)) addColours(element, shapeColours)
    else if (styleName) addColours(element, resolveColours(styles, styleName))
    const clip = name === 'image' && styles.get(readAttribute(parent, 'style-name'))?.clip
    if (!clip) return
    const [top = 0, right = 0, bottom = 0, left = 0] = clip.match(/-?[\d.]+[a-z]*|auto/g)?.map(toInches) ?? []
    // A picture of another format is taken to be shown at its own size.
    const [
      width = toInches(readAttribute(parent, 'width')) + left + right,
      height = toInches(readAttribute(parent, 'height')) + top + bottom,
    ] = measurePicture(parts.get(readAttribute(element, 'href') ?? '') ?? Buffer.of()) ?? []
    inspectCrop([left / width, top / height, right / width, bottom / height], readAttribute(parent, 'name'), findings)
  }
}
