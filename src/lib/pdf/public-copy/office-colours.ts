// Reads the colours of text and of its background in Word and PowerPoint files.
import {black, type ColourStyle, type Colours, resolveColours, shapeColours, unknownColour, white} from './colours.ts'
import {addColours, findAncestor, readAttribute, walkXml, type XmlElement} from './parts.ts'

const namedColours = new Map(Object.entries({black, white, auto: '', none: ''}))
const toColour = (value = '') => namedColours.get(value) ?? value

/** Reads the colour that one of Word's properties sets. */
function readWordColours(element: XmlElement): Colours | null {
  const {name, parent} = element
  if (!/^(color|highlight|shd)$/.test(name) || parent?.parent?.name === 'pPr') return null
  const value = toColour(readAttribute(element, 'val'))
  if (name === 'color') return {text: value}
  if (name === 'highlight') return value ? {highlight: value} : null
  const shading = value === 'solid' ? toColour(readAttribute(element, 'color')) || black : unknownColour
  const fill = /^(clear|nil|)$/.test(value) ? toColour(readAttribute(element, 'fill')) : shading
  if (!fill) return null
  // A highlight lies on top of the shading of its run.
  return parent?.name === 'rPr' ? {highlight: parent.parent?.colours?.highlight || fill} : {fill}
}

export function listWordColourStyles(xml: string): Map<string | undefined, ColourStyle> {
  const styles = new Map<string | undefined, ColourStyle>()
  walkXml(xml, {
    open(element) {
      const style = styles.getOrInsert(readAttribute(findAncestor(element, 'style'), 'styleId'), {colours: {}})
      if (element.name === 'basedOn') style.parent = readAttribute(element, 'val')
      const colours = readWordColours(element)
      // A table style may colour only some rows or columns.
      if (!findAncestor(element, 'tblStylePr')) Object.assign(style.colours, colours)
      else if (colours?.fill) Object.assign(style.colours, {text: '', fill: unknownColour})
    },
  })
  return styles
}

export function markWordColours(element: XmlElement, styles: ReadonlyMap<string | undefined, ColourStyle>): void {
  const {name, parent} = element
  if (/^(drawing|pict|object)$/.test(name)) addColours(element, shapeColours)
  if (!parent?.name.endsWith('Pr') || parent.parent?.name === 'pPr') return
  const isStyle = /^(r|p|tbl)Style$/.test(name)
  addColours(parent.parent, isStyle ? resolveColours(styles, readAttribute(element, 'val')) : readWordColours(element))
}

export function markSlideColours(element: XmlElement): void {
  const {parent} = element
  // A colour with children is a lighter, darker or translucent variant.
  const colour = [element, parent].find((each) => each?.name.endsWith('Clr'))
  const use = colour?.parent
  const properties = use?.parent
  if (!use || !properties) return
  const value = colour === element ? toColour(readAttribute(element, 'val')) : unknownColour
  const resolved = value === 'bg1' && !element.colours?.fill ? white : value
  if (properties.name === 'rPr' && /^(solidFill|highlight)$/.test(use.name))
    addColours(properties.parent, {[use.name === 'highlight' ? 'highlight' : 'text']: resolved})
  if (properties.name === 'spPr' && use.name === 'solidFill') addColours(properties.parent, {fill: resolved})
}

const wordBackdrop = /behindDoc="(1|true)"|z-index:-|<w:background\s(?![^<>]*color="FFFFFF"[^<>]*\/>)/
const slideBackdrop =
  /<p:(pic|style|graphicFrame)\b|<a:(blip|grad|patt)Fill|Geom\/?><a:solidFill|bg1="dk|<p:bg>(?!<[^<>]*>(<a:solidFill>)?<a:\w+ val="(bg1|FFFFFF)"\/>)/

/** Whether a part may put a picture, a shape or a colour behind text that has no fill of its own. */
export function hasBackdrop(type: string, xml: string): boolean {
  if (type === 'theme') return /<a:lt1><(?![^<>]*FFFFFF)/i.test(xml)
  return (/^slide(Layout|Master)?$/.test(type) ? slideBackdrop : wordBackdrop).test(xml)
}
