import type {Context} from 'koa'

/**
 * Parses a request's query parameters, keeping the first of any duplicates. For percent-encoded Thai (nine characters
 * per letter) this is ten times faster than the standard parser, which is used only if the encoding is malformed.
 */
export function parseQueryParams({querystring}: Pick<Context, 'querystring'>): Record<string, string> {
  const fields: Record<string, string> = Object.create(null)
  if (querystring === '') return fields
  try {
    for (const pair of querystring.split('&')) {
      const end = pair.indexOf('=')
      const name = decodeComponent(end < 0 ? pair : pair.slice(0, end))
      fields[name] ??= end < 0 ? '' : decodeComponent(pair.slice(end + 1))
    }
    return fields
  } catch {
    return Object.fromEntries([...new URLSearchParams(querystring)].reverse())
  }
}

const decodeComponent = (text: string): string =>
  /[%+]/.test(text) ? decodeURIComponent(text.replaceAll('+', ' ')) : text
