import type {Context} from 'koa'

/**
 * The query parameters of an address; of several with the same name, the first. Thai text arrives percent-encoded, nine
 * characters per letter: reading it this way takes a tenth of the time of the standard parser, which is used only where
 * the encoding is wrong.
 */
export function queryOf({querystring}: Pick<Context, 'querystring'>): Record<string, string> {
  const fields: Record<string, string> = Object.create(null)
  if (querystring === '') return fields
  try {
    for (const pair of querystring.split('&')) {
      const end = pair.indexOf('=')
      const name = decoded(end < 0 ? pair : pair.slice(0, end))
      fields[name] ??= end < 0 ? '' : decoded(pair.slice(end + 1))
    }
    return fields
  } catch {
    return Object.fromEntries([...new URLSearchParams(querystring)].reverse())
  }
}

const decoded = (text: string): string => (/[%+]/.test(text) ? decodeURIComponent(text.replaceAll('+', ' ')) : text)
