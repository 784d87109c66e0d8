import type {Translate} from '#core'
import type {Ctx} from '../http/context.ts'
import {parseQueryParams} from '../http/query.ts'

const maxQuotedLength = 60

/**
 * Explains why a link was refused: which of its values are invalid, and where the list is without them. `fields` has the
 * error of each parameter.
 */
export function describeInvalidLink(ctx: Ctx, fields: Record<string, string>, t: Translate) {
  const query = parseQueryParams(ctx)
  const valid = Object.entries(query).filter(([name]) => !(name in fields))
  const path = ctx.path.replace(/\/export(\.\w+)?$/, '')
  const href = valid.length > 0 ? `${path}?${new URLSearchParams(valid)}` : path
  return {
    message: t('list.invalidLink'),
    problems: Object.entries(fields).map(([name, problem]) =>
      query[name] ? t('list.invalidValue', {name, problem, value: query[name].slice(0, maxQuotedLength)}) : problem,
    ),
    remedy: valid.length < Object.keys(query).length ? {label: t('list.openWithoutInvalid'), href} : undefined,
  }
}
