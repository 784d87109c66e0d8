import type {Deps} from '#core'
import {
  type Ctx,
  type Filtered,
  type FiltersPlace,
  filtersPage,
  isFetched,
  type Page,
  type Routes,
  show,
  translatorFor,
} from '#web'
import type {Sheet} from './sheet.ts'
import {sendSheet} from './take-sheet.ts'

type Awaitable<T> = T | Promise<T>

/** For a page that is shown in place of the list, such as 'no round yet', or with another status than 200. */
type Answer = {model: Page; view?: string; status?: number}

/** Each function refuses whoever may not have what it gives. @throws Refusal not-found, forbidden */
export type List = {
  path: string
  /** The template, if it is not `list`. */
  view?: string
  page(ctx: Ctx): Awaitable<Page | Answer>
  /** Served at `<path>/filters`. */
  filters?(ctx: Ctx): Awaitable<Omit<FiltersPlace, 'action' | 'fetched'> & {filters: readonly Filtered[]}>
  /** Served at `<path>/export.xlsx`. A list that can be too long to send at once has `exportRoutes` instead. */
  sheet?(ctx: Ctx): Awaitable<Sheet>
}

/** Add it before `<path>/:id`, which would match its other paths too. */
export function listRoutes(router: Routes, deps: Deps, {path, view = 'list', page, filters, sheet}: List): void {
  router.get(path, async (ctx) => {
    const shown = await page(ctx)
    const answer: Answer = 'title' in shown ? {model: shown} : shown
    show(ctx, deps, answer.view ?? view, answer.model, answer.status)
  })
  if (filters)
    router.get(`${path}/filters`, async (ctx) => {
      const {filters: fields, ...place} = await filters(ctx)
      const model = filtersPage({...place, action: path, fetched: isFetched(ctx)}, fields, translatorFor(ctx))
      show(ctx, deps, 'filters', model)
    })
  if (sheet) router.get(`${path}/export.xlsx`, async (ctx) => sendSheet(ctx, deps, await sheet(ctx)))
}
