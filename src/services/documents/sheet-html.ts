// Parses and writes a document's HTML. It accepts only our templates' output: well-formed, with the allowed elements.
import {type DocumentElement, type DocumentNode, documentAttributes, documentElements, voidTags} from './elements.ts'

const tokens = /<(\/?)([a-z][a-z0-9]*)((?:\s+[a-z-]+="[^"<]*")*)\s*>|[^<]+|</g
const attribute = /([a-z-]+)="([^"]*)"/g
const sheet = /<main[\s>][\s\S]*<\/main>/

/** How Handlebars writes the characters it escapes. */
const escapes: Readonly<Record<string, string>> = {
  '&amp;': '&',
  '&lt;': '<',
  '&gt;': '>',
  '&quot;': '"',
  '&#x27;': "'",
  '&#x60;': '`',
  '&#x3D;': '=',
}
const escaped = new Map(Object.entries(escapes).map(([one, other]) => [other, one]))

const unescapeHtml = (text: string): string =>
  text.replace(/&[^;\s]*;?/g, (found) => escapes[found] ?? refuse(`${found}, which no template writes`))

export const escapeDocumentHtmlText = (text: string): string =>
  text.replace(/[&<>"'`=]/g, (found) => escaped.get(found) ?? found)

/**
 * Parses the `<main>` element of a rendered page into a document tree.
 * @throws Error if the HTML is not well-formed or uses anything that is not allowed
 */
export function parseDocumentHtml(page: string): DocumentElement {
  const root = element('root')
  const open = [root]
  for (const [token, end, tag, attributes = ''] of (sheet.exec(page)?.[0] ?? '').matchAll(tokens)) {
    const inside = open.at(-1) ?? root
    if (tag === undefined) {
      if (token === '<') refuse('"<"')
      inside.children.push(unescapeHtml(token))
    } else if (end) {
      if (open.pop()?.tag !== tag) refuse(`</${tag}> in <${inside.tag}>`)
    } else {
      const made = validateElement(element(tag, attributes))
      inside.children.push(made)
      if (!voidTags.has(tag)) open.push(made)
    }
  }
  const [main] = root.children
  if (main === undefined || typeof main === 'string' || open.length > 1) return refuse('no whole <main>')
  return main
}

function element(tag: string, input = ''): DocumentElement {
  const attributes: Record<string, string> = {}
  for (const [, name = '', value = ''] of input.matchAll(attribute)) attributes[name] = unescapeHtml(value)
  return {tag, classes: attributes.class?.split(' ') ?? [], attributes, children: []}
}

function validateElement(made: DocumentElement): DocumentElement {
  const classes = documentElements[made.tag] ?? refuse(`<${made.tag}>`)
  for (const name of made.classes) if (!classes.includes(name)) refuse(`<${made.tag} class="${name}">`)
  for (const name of Object.keys(made.attributes)) if (!documentAttributes.has(name)) refuse(`<${made.tag} ${name}>`)
  return made
}

function refuse(what: string): never {
  throw new Error(`A paper cannot hold ${what}`)
}

/** Returns the page's HTML with its `<main>` element replaced by the given document. */
export const replaceDocumentInPageHtml = (page: string, main: string): string => page.replace(sheet, () => main)

export function serialiseDocumentHtml(node: DocumentNode): string {
  if (typeof node === 'string') return escapeDocumentHtmlText(node)
  const {tag, classes, attributes, children} = node
  const named = {...attributes, ...(classes.length > 0 ? {class: classes.join(' ')} : {})}
  const all = Object.entries(named).map(([name, value]) => ` ${name}="${escapeDocumentHtmlText(value)}"`)
  const start = `<${tag}${all.join('')}>`
  return voidTags.has(tag) ? start : `${start}${children.map(serialiseDocumentHtml).join('')}</${tag}>`
}
