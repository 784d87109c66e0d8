// The form that adds a reference to a committee's resolution to a draft personnel order. The order then prints which
// resolution it is based on.
import {canSome, type Deps, type Translate} from '#core'
import {invalidField, once, orNotFound} from '#lib'
import {findDraftOrderForResolution, setOrderResolutionCitation} from '#modules/personnel'
import {type Ctx, field, formGroup, idParam, parseQueryParams, type Routes, translatorFor} from '#web'
import {optionalText} from '#web/fields'
import {type CitableResolution, citableResolutions} from './citation.store.ts'
import {describeResolution, formatCitation, maxCitationChoices} from './citation.ts'
import {orderResolutionCitationPath} from './register.ts'

type CitationPageData = {
  order: {id: string; resolutionId: string | null}
  found: readonly CitableResolution[]
  text: string
  /**
   * Whether the user may search all resolutions in the register. Otherwise the user can cite only resolutions about
   * this personnel order, and those that a secretary sent to HR.
   */
  searches: boolean
}

const citationOptions = (found: readonly CitableResolution[], t: Translate) => [
  ...found.map((row) => ({
    value: row.id,
    label: formatCitation(row),
    help: describeResolution(row),
  })),
  {value: '', label: t('resolutions.cite.none')},
]

function citationSearch({order, found, text, searches}: CitationPageData, t: Translate) {
  return {
    search: searches
      ? {
          action: orderResolutionCitationPath(order.id),
          q: text,
          label: t('resolutions.cite.search'),
          placeholder: t('resolutions.cite.searchHelp'),
          keep: [],
        }
      : null,
    empty:
      found.length === 0 && order.resolutionId === null
        ? {
            why: t(text ? 'resolutions.noneFound' : 'resolutions.cite.nothing'),
            todo: t('resolutions.cite.nothingTodo'),
            action: null,
          }
        : null,
  }
}

export function citationRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {
    messages: 'resolutions',
    keyOf: (name) => `resolutions.${name}`,
    load: (ctx) => requestedDraft(ctx, deps),
    above: ({order}) => [{label: order.subject, href: `/personnel/orders/${order.id}`}],
  })
  form('cite', {
    path: orderResolutionCitationPath(':order'),
    fields: {resolutionId: field.custom({kind: 'radios', label: 'resolutions.cite.field'}, optionalText(26))},
    widgets: async ({search}, t) => ({resolutionId: {options: citationOptions(await search(), t)}}),
    values: async ({order, search}) => ({
      resolutionId: order.resolutionId ?? (await search()).find(({sourceId}) => sourceId === order.id)?.id,
    }),
    suggest: (_, {query: {resolutionId}}) => (resolutionId ? {resolutionId} : null),
    version: ({order}) => order.version,
    lead: ({order}) => ({order: order.subject}),
    view: 'committee/register/cite',
    async model({order, text, search}, {page}, ctx) {
      const searches = canSome(ctx.state.caller.ability, 'read', 'Resolution')
      return {...(await page()), ...citationSearch({order, found: await search(), text, searches}, translatorFor(ctx))}
    },
    async run(tx, {order}, {resolutionId: id}, {version}) {
      const [row] = id === null ? [] : await citableResolutions(tx, {orderId: order.id, concerning: {id}, most: 1})
      if (id !== null && !row) throw invalidField('resolutionId', 'form.choiceUnknown')
      await setOrderResolutionCitation(tx, order.id, {
        version,
        cited: row ? {id: row.id, words: formatCitation(row)} : null,
      })
    },
  })
}

/** Loads the draft order in the URL and the search text. `search` is lazy, so it runs only when the form is shown. */
async function requestedDraft(ctx: Ctx, {db, clock}: Deps) {
  const {ability, actor} = ctx.state.caller
  const order = orNotFound(await findDraftOrderForResolution(db, ability, idParam(ctx, 'order')))
  const text = (parseQueryParams(ctx).q ?? '').trim().slice(0, 200)
  return {
    order,
    text,
    search: once(() =>
      citableResolutions(
        {db, ability, actor, today: clock.today()},
        {orderId: order.id, text, most: maxCitationChoices},
      ),
    ),
  }
}
