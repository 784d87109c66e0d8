import type {Page} from 'playwright-core'
import type {Deps} from '#core'

export type Picture = {
  /** An account of the example province. */
  as: string
  path: string | ((deps: Deps) => Promise<string>)
  /** Opens a tab or fills a form. It saves nothing that another picture would show. */
  prepare?(page: Page, deps: Deps): Promise<unknown>
  /** A selector within the page's body. Its first visible match is framed and scrolled to. */
  mark?: string
}

export type Pictures = Record<string, Picture>

/** The path of the first record that a query finds, as in `record('/meetings/:id', …)`. */
export const record =
  (pattern: string, query: (deps: Deps) => {executeTakeFirstOrThrow(): Promise<{id: string}>}) => async (deps: Deps) =>
    pattern.replace(':id', (await query(deps).executeTakeFirstOrThrow()).id)
