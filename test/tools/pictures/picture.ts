import type {Page} from 'playwright-core'
import type {Deps} from '#core'

export type ScreenshotSpec = {
  /** The username of the example province's account to sign in as. */
  as: string
  path: string | ((deps: Deps) => Promise<string>)
  /**
   * Prepares the page for the screenshot, such as by opening a tab or filling in a form. Must not save anything that
   * another screenshot would show.
   */
  prepare?(page: Page, deps: Deps): Promise<unknown>
  /** A CSS selector within the page body. Its first visible match is outlined and scrolled into view. */
  mark?: string
}

export type ScreenshotSpecsByName = Record<string, ScreenshotSpec>

/** Returns a function that replaces `:id` in `pattern` with the id of the first record that `query` finds. */
export const createFirstRecordPathResolver =
  (pattern: string, query: (deps: Deps) => {executeTakeFirstOrThrow(): Promise<{id: string}>}) => async (deps: Deps) =>
    pattern.replace(':id', (await query(deps).executeTakeFirstOrThrow()).id)
