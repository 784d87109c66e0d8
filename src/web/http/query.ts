import type {Context} from 'koa'

/** Parses a request's query parameters, keeping the first of any duplicates. */
export function parseQueryParams({querystring}: Pick<Context, 'querystring'>): Record<string, string> {
  const fields: Record<string, string> = Object.create(null)
  for (const [name, value] of new URLSearchParams(querystring)) fields[name] ??= value
  return fields
}

export const isHtmxRequest = (ctx: Pick<Context, 'get'>): boolean => ctx.get('HX-Request') !== ''
