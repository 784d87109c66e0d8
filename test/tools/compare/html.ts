// Parses links and forms from HTML. Regular expressions are sufficient, because the templates quote and escape every
// attribute.

/**
 * A value that a form submits. `fixed` is true for a hidden field or a button, which the user cannot clear. `max` is the
 * length limit of a text.
 */
export type ParsedField = {name: string; value: string; fixed: boolean; max?: number; isTextarea?: boolean}
/** An input, select or button that the user can operate, with the values that it offers. */
export type ParsedControl = {name: string; choices: string[]}
export type ParsedForm = {
  method: string
  action: string
  multipart: boolean
  fields: ParsedField[]
  controls: ParsedControl[]
}

const entities: Record<string, string> = {amp: '&', lt: '<', gt: '>', quot: '"', apos: "'"}

export const decodeHtmlEntities = (text: string): string =>
  text.replace(/&(?:#x([0-9a-f]+)|(\w+));/gi, (all, hex, name) =>
    hex ? String.fromCodePoint(Number.parseInt(hex, 16)) : (entities[name] ?? all),
  )

const attributesOf = (tag: string): Record<string, string | undefined> =>
  Object.fromEntries(
    [...tag.matchAll(/([\w-]+)(?:="([^"]*)")?/g)].map(([, name, value = '']) => [name, decodeHtmlEntities(value)]),
  )

/** The path and query of a link on `page`; null if it leads to another site. */
export function resolveLocalLink(link: string, page: string): string | null {
  const url = URL.parse(link, `http://local${page}`)
  return url?.origin === 'http://local' ? url.pathname + url.search : null
}

export const parseHtmlLinks = (html: string): string[] =>
  [...html.matchAll(/ (?:href|src)="([^"#][^"]*)/g)].map(([, link = '']) => decodeHtmlEntities(link))

/** Parses a page's forms, each with the values that a browser would submit if its first button were pressed. */
export function parseHtmlForms(html: string, page: string): ParsedForm[] {
  return [...html.matchAll(/<form\b([^>]*)>(.*?)<\/form>/gs)].flatMap(([, tag = '', content = '']) => {
    const {method = 'get', action: target = '', enctype} = attributesOf(tag)
    const action = resolveLocalLink(target, page)
    if (action === null) return []
    return {
      method: method.toUpperCase(),
      action,
      multipart: enctype === 'multipart/form-data',
      ...fieldsIn(content),
    }
  })
}

function fieldsIn(form: string): Pick<ParsedForm, 'fields' | 'controls'> {
  const controls: ParsedControl[] = []
  const fields: ParsedField[] = []
  let pressed = false
  for (const match of form.matchAll(/<(input|button)\b([^>]*)>|<(select|textarea)\b([^>]*)>(.*?)<\/\3>/gs)) {
    const element = match[1] ?? match[3]
    const content = match[5] ?? ''
    const attributes = attributesOf(match[2] ?? match[4] ?? '')
    const {name, value, type = element === 'button' ? 'submit' : 'text'} = attributes
    if (name && type !== 'hidden' && !('disabled' in attributes))
      controls.push({name, choices: type === 'text' ? optionsIn(content).map(optionValue) : [value ?? '']})
    if ('disabled' in attributes || ['button', 'reset', 'file'].includes(type)) continue
    if (type === 'submit' && pressed) continue
    pressed ||= type === 'submit'
    if (!name) continue
    const limit = attributes['data-max'] && {max: Number(attributes['data-max']), isTextarea: element === 'textarea'}
    const add = (text: string) =>
      fields.push({name, value: text, fixed: type === 'hidden' || type === 'submit', ...limit})
    if (element === 'textarea') add(decodeHtmlEntities(content.replace(/^\n/, '')))
    else if (element === 'select') selected(content, 'multiple' in attributes).forEach(add)
    else if (type !== 'checkbox' && type !== 'radio') add(value ?? '')
    else if ('checked' in attributes) add(value ?? 'on')
  }
  return {fields, controls}
}

const optionsIn = (select: string) => [...select.matchAll(/<option\b([^>]*)>/g)].map(([, tag = '']) => tag)
const optionValue = (tag: string) => attributesOf(tag).value ?? ''

function selected(select: string, multiple: boolean): string[] {
  const options = optionsIn(select)
  const chosen = options.filter((tag) => / selected\b/.test(tag))
  return (chosen.length > 0 || multiple ? chosen : options.slice(0, 1)).map(optionValue)
}
