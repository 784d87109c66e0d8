// Checks that a page is valid HTML, by the rules in `.htmlvalidate.json`.
import {readFileSync} from 'node:fs'
import {HtmlValidate, StaticConfigLoader} from 'html-validate'

const loader = new StaticConfigLoader(JSON.parse(readFileSync('.htmlvalidate.json', 'utf8')))
/**
 * The validator's rules, resolved once. By default they are resolved for every page, which takes longer than validating
 * most pages.
 */
const rules = await loader.getConfigFor('page.html')
loader.getConfigFor = () => rules
const validator = new HtmlValidate(loader)

/** The structures of pages already found valid: their HTML without text and attribute values. */
const sound = new Set<string>()

/**
 * Validates a page's HTML and returns its errors as `rule: message: place`. A valid structure is checked only once,
 * whatever its text or language. Nothing is checked in test runs on a database server.
 */
export async function listHtmlValidationErrors(html: string): Promise<string[]> {
  const structure = html.replace(/="[^"]*"/g, '').replace(/>[^<]+/g, '>')
  if (process.env.TEST_DATABASE_SERVER || sound.has(structure)) return []
  // HTML lets the text box of a choice share the name of its radio buttons. Any other repeated name is a mistake.
  const checked = html.replace(/(<input class="form-control other-text"[^>]*) name="[^"]*"/g, '$1')
  const {results, valid} = await validator.validateString(checked)
  if (valid) sound.add(structure)
  const lines = checked.split('\n')
  return results
    .flatMap(({messages}) => messages)
    .map(
      ({ruleId, message, line, column}) => `${ruleId}: ${message}: ${lines[line - 1]?.slice(column - 1, column + 90)}`,
    )
}

const characters: Record<string, string> = {
  amp: '&',
  lt: '<',
  gt: '>',
  quot: '"',
  '#x27': "'",
  '#x60': '`',
  '#x3D': '=',
}

/** Reverses the HTML escaping of a template. */
export const unescapeTemplateHtml = (html: string): string =>
  html.replace(/&([^;]+);/g, (_, name) => characters[name] ?? `?${name}?`)

const element = /<(\/?)([a-z][a-z0-9-]*)((?:\s+[^\s=>/]+(?:="[^"]*")?)*)\s*(\/?)>/g
const empty = /^(area|br|col|hr|img|input|link|meta|source|wbr)$/

/**
 * Finds the types of element in a page's main content that are not yet in `seen`, and adds them to `seen`. Returns
 * these types, and the page with `data-new` on the first element of each. An element's type consists of its tag,
 * classes and attribute names, and those of its two nearest ancestors.
 */
export function markFirstOfEachNewElementType(html: string, seen: Set<string>): {kinds: string[]; marked: string} {
  const kinds: string[] = []
  const around: string[] = []
  const main = html.indexOf('<main')
  const marked = html.slice(main).replace(element, (tag, closing, name: string, attributes: string, closed) => {
    if (closing) {
      around.pop()
      return tag
    }
    const names = attributes.replace(/="[^"]*"/g, '')
    const marks = `${name}${names} ${/ class="([^"]*)"/.exec(attributes)?.[1] ?? ''}`
    const kind = [marks, ...around.slice(-2)].join(' < ')
    if (!closed && !empty.test(name)) around.push(marks)
    if (seen.has(kind)) return tag
    seen.add(kind)
    kinds.push(kind)
    return tag.replace(name, `${name} data-new`)
  })
  return {kinds, marked: html.slice(0, main) + marked}
}

/** Reads the hash of the previewed content that a form sends back, to show that the user saw what is now saved. */
export const readPreviewHash = ({text}: {text: string}): string => /name="seen" value="([^"]*)"/.exec(text)?.[1] ?? ''
